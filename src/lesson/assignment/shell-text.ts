/** Builds shell commands that carry arbitrary text. */
import { maxTerminals } from '../../lib/terminal/terminal-name.ts';
import { cleanPastedText } from '../../api/pasted-text.ts';
import { encodeBase64 } from '../../lib/formats/base64.ts';

const delimiter = 'END_OF_INPUT';

export const quote = (text: string): string =>
  /^[\w./-]+$/.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`;

/** Whether a lesson's file keeps this text as it is. */
export const survivesReading = (text: string): boolean =>
  cleanPastedText(text) === text && !/[^\P{C}\n\t]/u.test(text);

/** Returns a command that gets some lines as its input. */
export const withInput = (command: string, lines: readonly string[]): string =>
  lines.length === 0 ? command : [`${command} <<'${delimiter}'`, ...lines, delimiter].join('\n');

/** Returns a one-line command that prints a text. */
export const printCommand = (text: string): string => `echo '${encodeBase64(text)}' | base64 -d`;

/** Returns a command that writes a file. A relative path is in the home directory. */
export function writeCommand(path: string, text: string): string {
  const at = (place: string): string => (path.startsWith('/') ? '' : '~/') + quote(place);
  const folder = path.slice(0, Math.max(0, path.lastIndexOf('/')));
  const prefix = folder === '' ? '' : `mkdir -p ${at(folder)}; `;
  return text.endsWith('\n') && survivesReading(text) && !text.includes(delimiter)
    ? withInput(`${prefix}cat > ${at(path)}`, [text.slice(0, -1)])
    : `${prefix}${printCommand(text)} > ${at(path)}`;
}

export const inBackground = (command: string): string => `eval ${quote(command)} >/dev/null 2>&1 &`;

/** Returns a solution's command for an extra terminal, or a background job if there is no such terminal. */
export const inTerminal = (command: string, number: number): string =>
  number <= maxTerminals ? `${command}  # terminal ${number}` : inBackground(command);
