/**
 * The cases in which this vim differs on purpose, with the text that it writes. After `key: value`,
 * Vim 9.0 indents a new line one level deeper until a colon is typed. Here it starts below the key.
 */
export const differences: Readonly<Record<string, string>> = {
  'Go<BS>- name: b<CR>  image: c<Esc>': '\n  - name: b\n      image: §c\n',
  'Go<C-d>nodeName: a<Esc>': '\n  nodeName: §a\n',
  '3Go  namespace: a<Esc>': '\n    namespace: §a\n',
  ':set paste<CR>:set nopaste<CR>Goa<Tab>b<Esc>': '\n    a §b\n',
  // Vim 9.0 also indents a line anew when it is commented out.
  '6GI# <Esc>': '\n  #§ - name: web\n',
};
