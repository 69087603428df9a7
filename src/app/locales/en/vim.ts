/** Notes in vim's status line. vim's own messages stay in English, as on a server. */
export const messages = {
  notSimulated: (what: string) => `Not simulated in this vim: ${what}`,
  noEffect: (file: string, lines: string) => `${file}: no effect here: ${lines}`,
  wayOut: 'Type :wq and Enter to save and quit, or :q! and Enter to quit without saving.',
  howToSave: 'To save, press Esc, then type :w and Enter.',
  inputMethod:
    'vim commands need English input. Switch your input method, or press i to type text.',
  clipboard: 'This vim has no clipboard register. Copy with Ctrl+Shift+C, paste with Ctrl+Shift+V.',
  help: `i  insert    Esc  stop inserting    u  undo    .  repeat    /text  search
dd  cut a line    yy  copy it    p  paste    V  select lines    > <  indent
:w  save    :wq  save and quit    :q!  quit without saving`,
};
