/** Turns a line of text into the rows of a terminal: widths, wrapping, colours and highlights. */

export interface StyledLine {
  /** The visible text. Tabs are spaces, and control characters are written as `^A`. */
  readonly text: string;
  /** The colour sequences, by the offset in `text` before which they stand. */
  readonly styles: ReadonlyMap<number, string>;
}

/** A start and an end offset in a line's text. */
export type Span = readonly [from: number, to: number];

const TAB_WIDTH = 8;
const WIDE =
  /[\u1100-\u115f\u2e80-\ua4cf\uac00-\ud7a3\uf900-\ufaff\ufe30-\ufe6f\uff00-\uff60\uffe0-\uffe6\u{1f300}-\u{3fffd}]/u;
// oxlint-disable-next-line no-control-regex
const TOKENS = /\x1b\[[\d;]*[mK]|\p{Cc}|\P{Cc}+/gu;

export function widthOf(text: string): number {
  let width = 0;
  for (const character of text) {
    if (character < '\u0300') width += 1;
    else if (!/[\p{Mn}\p{Cf}]/u.test(character)) width += WIDE.test(character) ? 2 : 1;
  }
  return width;
}

function controlName(character: string): string {
  const code = character.charCodeAt(0);
  if (character === '\x1b') return 'ESC';
  return code < 128 ? `^${String.fromCharCode(code ^ 64)}` : `<${code.toString(16).toUpperCase()}>`;
}

/** Parses a line. Without `hasColours`, colour sequences are shown as text. */
export function parseLine(raw: string, hasColours: boolean): StyledLine {
  const styles = new Map<number, string>();
  if (!/\p{Cc}/u.test(raw)) return { text: raw, styles };
  let text = '';
  let width = 0;
  for (const [token] of raw.replace(/\r$/, '').matchAll(TOKENS)) {
    if (hasColours && token.startsWith('\x1b[')) {
      if (token.endsWith('m')) styles.set(text.length, (styles.get(text.length) ?? '') + token);
      continue;
    }
    const shown =
      token === '\t'
        ? ' '.repeat(TAB_WIDTH - (width % TAB_WIDTH))
        : token.replace(/^\p{Cc}/u, controlName);
    text += shown;
    width += widthOf(shown);
  }
  return { text, styles };
}

/** Returns the offset after the characters from `from` on that fit into `columns`. */
export function fitEnd(text: string, from: number, columns: number): number {
  let end = from;
  let width = 0;
  for (const character of text.slice(from)) {
    width += widthOf(character);
    if (width > columns) break;
    end += character.length;
  }
  return end;
}

/** Splits a text into rows of at least two columns. An empty text has one row. */
export function wrap(text: string, columns: number): Span[] {
  const rows: Span[] = [];
  for (let from = 0; from < text.length || rows.length === 0;) {
    const to = fitEnd(text, from, Math.max(2, columns));
    rows.push([from, to]);
    from = to;
  }
  return rows;
}

export const inverse = (text: string): string => `\x1b[7m${text}\x1b[27m`;

/** Returns a part of a line, with its colours and with the matches in inverse video. */
export function drawSpan(
  { text, styles }: StyledLine,
  [from, to]: Span,
  matches: readonly Span[],
): string {
  const visible = matches.filter(([start, end]) => start < to && end > from);
  const inner = [...styles.keys(), ...visible.flat()].filter((at) => at > from && at < to);
  const cuts = [...new Set([from, ...inner])].sort((a, b) => a - b);
  const earlier = [...styles].flatMap(([at, style]) => (at < from ? [style] : []));
  const pieces = cuts.map((at, index) => {
    const piece = text.slice(at, cuts[index + 1] ?? to);
    const isMatch = visible.some(([start, end]) => start <= at && at < end);
    return (styles.get(at) ?? '') + (isMatch ? inverse(piece) : piece);
  });
  return [...earlier, ...pieces, styles.size > 0 ? '\x1b[m' : ''].join('');
}
