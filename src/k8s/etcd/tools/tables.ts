/** Tables as etcdctl draws them. */

/** Draws a boxed table with centred headers and right-aligned cells. */
export function formatTable(
  heads: readonly string[],
  rows: readonly (readonly string[])[],
): string {
  const widths = heads.map((head, at) =>
    Math.max(head.length, ...rows.map((row) => row[at]?.length ?? 0)),
  );
  const line = `+${widths.map((width) => '-'.repeat(width + 2)).join('+')}+\n`;
  const middle = (text: string, width: number) => {
    const left = Math.floor((width - text.length) / 2);
    return text.padStart(text.length + left).padEnd(width);
  };
  const drawn = (texts: readonly string[], place: (text: string, width: number) => string) =>
    `|${texts.map((text, at) => ` ${place(text, widths[at] ?? 0)} `).join('|')}|\n`;
  const body = rows.map((row) => drawn(row, (text, width) => text.padStart(width))).join('');
  return `${line}${drawn(heads, middle)}${line}${body}${line}`;
}

/** Formats a size, such as `2.1 MB`. */
export function sizeText(bytes: number): string {
  const [size, unit] = bytes < 1e6 ? [bytes / 1e3, 'kB'] : [bytes / 1e6, 'MB'];
  return `${size < 10 ? size.toFixed(1) : Math.round(size)} ${unit}`;
}
