/**
 * Formatting for `printf`, and the escapes it shares with `echo -e`. Follows POSIX.1-2017, printf.
 */
import { bytesOf, textOf } from '../../kernel/bytes.ts';
import { format } from '../commands/awk/values.ts';
import { formatDate } from '../commands/date-format.ts';

const escapes: Readonly<Record<string, string>> = {
  a: '\x07',
  b: '\b',
  e: '\x1b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
  '\\': '\\',
};

/** Expands backslash escapes such as `\x41`, `\101` and `\u4e2d`. */
export function expandEscapes(text: string): string {
  let hasBytes = false;
  const plain = text.replaceAll(
    /\\(?:x([\da-fA-F]{1,2})|u([\da-fA-F]{1,4})|(0?[0-7]{1,3})|([abefnrtv\\]))/g,
    (_, hex?: string, unicode?: string, octal?: string, letter = '') => {
      if (unicode !== undefined) return String.fromCodePoint(Number.parseInt(unicode, 16));
      if (letter !== '') return escapes[letter] ?? letter;
      hasBytes = true;
      return textOf(Uint8Array.of(Number.parseInt(hex ?? octal ?? '', hex === undefined ? 8 : 16)));
    },
  );
  // Adjacent bytes may form one UTF-8 character.
  return hasBytes ? textOf(bytesOf(plain)) : plain;
}

const conversion = /%(?:%|([-+ 0#']*)(\*|\d*)((?:\.(?:\*|\d*))?)([bqcdiouxXeEfFgGs]|\([^)]*\)T))/g;

/**
 * Formats the values, reusing the format until all are consumed.
 * @param now for `%(…)T`, in ms since 1970.
 */
export function formatPrintf(template: string, values: readonly string[], now = 0): string {
  let used = 0;
  let text = '';
  do text += formatOnce(template, () => values[used++], now);
  while (used > 0 && used < values.length);
  return text;
}

function formatOnce(template: string, next: () => string | undefined, now: number): string {
  let text = '';
  let at = 0;
  for (const found of template.matchAll(conversion)) {
    text += expandEscapes(template.slice(at, found.index));
    at = found.index + found[0].length;
    const [all, flags = '', width = '', precision = '', kind] = found;
    if (kind === undefined) {
      text += all.slice(1);
      continue;
    }
    const wide = width === '*' ? (next() ?? '') : width;
    const exact = precision === '.*' ? `.${next() ?? ''}` : precision;
    const [head, value] = [`%${flags.replaceAll("'", '')}${wide}${exact}`, next()];
    const time = Number(value ?? -1) < 0 ? now : Number(value) * 1000;
    text += kind.endsWith('T')
      ? formatValue(head, 's', formatDate(time || 0, kind.slice(1, -2)))
      : formatValue(head, kind, value);
  }
  return text + expandEscapes(template.slice(at));
}

function formatValue(head: string, kind: string, value: string | undefined): string {
  if (kind === 's' || kind === 'c') return format(`${head}${kind}`, [value ?? '']);
  if (kind === 'b') return format(`${head}s`, [expandEscapes(value ?? '')]);
  if (kind === 'q') return format(`${head}s`, [quoted(value ?? '')]);
  return format(`${head}${kind}`, [parseNumber(value ?? '')]);
}

/** Parses a numeric argument: `0x1f`, `017`, or `'a` for a character's code. */
function parseNumber(text: string): number {
  if (/^['"]/.test(text)) return text.codePointAt(1) ?? 0;
  const [, sign = '', digits = ''] = /^\s*([-+]?)(.*)$/s.exec(text) ?? [];
  const value = /^0[0-7]+$/.test(digits) ? Number.parseInt(digits, 8) : Number(digits);
  const read = Number.isNaN(value) ? Number.parseFloat(digits) || 0 : value;
  return sign === '-' ? -read : read;
}

/** Quotes a word so that bash can read it back (`%q`). */
const quoted = (text: string): string =>
  text === '' ? "''" : text.replaceAll(/[^\w@%+=:,./-]/g, String.raw`\$&`);
