/**
 * `echo`, as in bash, BusyBox and GNU, and as in dash, which is the `sh` of Debian and Ubuntu.
 *
 * Simplified (Shell): `sh` has dash's `echo` only in containers. On a machine, it has bash's.
 */
import type { Process, Program } from '../../host/index.ts';
import { expandEscapes } from './printf.ts';

/** Expands backslashes. `\c` ends all output, including the line break. */
function expandLine(text: string, newline: string): string {
  const kept = text.includes('\\c') ? /^(?:[^\\]|\\[^c])*(?=\\c)/s.exec(text)?.[0] : undefined;
  return kept === undefined ? expandEscapes(text) + newline : expandEscapes(kept);
}

export const echo: Program = {
  name: 'echo',
  *main(process) {
    let words = process.args.slice(1);
    let newline = '\n';
    let escaped = false;
    while (/^-[neE]+$/.test(words[0] ?? '')) {
      if (words[0]?.includes('n')) newline = '';
      if (words[0]?.includes('e')) escaped = true;
      words = words.slice(1);
    }
    const text = words.join(' ');
    process.print(escaped ? expandLine(text, newline) : text + newline);
    return 0;
  },
};

/** dash always expands backslashes, except `\x` and `\u`. Its only option is `-n`. */
export const dashEcho: Program = {
  name: 'echo',
  *main(process) {
    const omitsNewline = process.args[1] === '-n';
    const text = process.args
      .slice(omitsNewline ? 2 : 1)
      .join(' ')
      .replaceAll(/\\./g, (escape) => (/[xu]/.test(escape) ? `\\${escape}` : escape));
    process.print(expandLine(text, omitsNewline ? '' : '\n'));
    return 0;
  },
};

/** Whether a process's `sh` has dash's `echo`. An image with rpm, such as mysql, really has bash as `sh`. */
export const hasDashEcho = ({ container, files }: Process): boolean =>
  container !== undefined &&
  files.stat('/etc/debian_version') !== undefined &&
  files.stat('/usr/bin/rpm') === undefined;
