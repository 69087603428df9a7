/** The pager of `less`, `more` and `man`. */
export const messages = {
  quit: 'Quit',
  next: 'Next page',
  previous: 'Back',
  search: 'Search',
  space: 'Space',
  helpTitle: 'Help',
  position: (first: number, last: number, all: number) => `lines ${first}-${last}/${all}`,
  waiting: '(waiting for more)',
  notFound: 'Pattern not found',
  noPattern: 'Type / and a pattern first',
  invalidPattern: 'Invalid regular expression',
  unknownKey: 'This key does nothing here. q quits.',
  cannotFollow: 'To follow a file, use tail -f',
  option: (letter: string, isOn: boolean) => `-${letter} is ${isOn ? 'on' : 'off'}`,
  help: `q          quit, or close this help
Space  b   next page, previous page
d  u       half a page down, up
j  k       a line down, up; also Enter and the arrow keys
g  G       first line, last line; 20g goes to line 20
/PATTERN   search down; ?PATTERN searches up
n  N       next match, previous match
&PATTERN   show only matching lines; & alone shows all again
←  →       scroll sideways
F          follow a running command's output
-N -S -i   turn on or off: line numbers, unwrapped lines, ignoring case
Alt+U      hide or show the highlights
`,
};
