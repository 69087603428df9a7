const PREFIX = String.raw`(?:\w+=(?:"[^"]*"|'[^']*'|[^\s"']*) +|(?:sudo|env|command|time|do|then) +(?:-u +\w+ +|-\S+ +)*)*`;
const EDITOR = String.raw`(?:\S*/|!)?(?:vim?|view|nano|editor|sudoedit|\$EDITOR)|sudo +(?:-e|--edit)`;
const KUBECTL = String.raw`(?:k|kubectl) (?:[^;|&]* )?(?:edit|edit-last-applied|--edit)`;
const START = String.raw`^|[;&|(]| -- |\bssh +-t+ +\S+ +["']?`;
const COMMAND = new RegExp(String.raw`(?:${START}) *${PREFIX}(?:${EDITOR}|${KUBECTL})(?:[ ;]|$)`);

/** Whether the last line of a text looks like a command that opens an editor. */
export const opensEditor = (text: string): boolean =>
  COMMAND.test(text.slice(text.lastIndexOf('\n') + 1).slice(-1000));
