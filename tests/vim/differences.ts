/**
 * The cases in which this vim differs, with a part of the text that it writes. After `key: value`,
 * Vim 9.0 indents a new line one level deeper until a colon is typed. Here it starts below the key.
 */
export const differences: Readonly<Record<string, string>> = {
  'Go<BS>- name: b<CR>  image: c<Esc>': '\n  - name: b\n      image: §c\n',
  'Go<C-d>nodeName: a<Esc>': '\n  nodeName: §a\n',
  '3Go  namespace: a<Esc>': '\n    namespace: §a\n',
  ':set paste<CR>:set nopaste<CR>Goa<Tab>b<Esc>': '\n    a §b\n',
  // Vim 9.0 also indents a line anew when it is commented out.
  '6GI# <Esc>': '\n  #§ - name: web\n',
  'qaI#<Esc>jq99@a': '\n    #image: nginx:1.27\n    §#args',
  // The recorded Vim rejects this delimiter, which people know from sed.
  ':%s|one|x|<CR>': '\n§aaa x-two someone\n',
  // Completion is not simulated.
  'ocont<C-n><Esc>': '\ncon§t\n',
  // Only the cursor differs.
  '3Gf:a<CR><Esc>': '\n  name:\n   § web\n',
  '3Gdw': '08\n§\tone',
  '3GVk>u': '\n§metadata:\n  name: web\n',
  ':sort<CR>': '\nkind: Pod\nmetadata:\nspec§:\n',
};
