/** Tables as etcdctl draws them. */

/** Draws a boxed table with centred headers and right-aligned cells. */
export function formatTable(
  heads: readonly string[],
  rows: readonly (readonly string[])[],
  isUnicode: boolean,
): string {
  const widths = heads.map((head, at) =>
    Math.max(head.length, ...rows.map((row) => row[at]?.length ?? 0)),
  );
  const [dash, bar] = isUnicode ? ['─', '│'] : ['-', '|'];
  const line = (corners: string): string => {
    const [left, between, right] = isUnicode ? corners : '+++';
    return `${left}${widths.map((width) => dash.repeat(width + 2)).join(between)}${right}\n`;
  };
  const middle = (text: string, width: number) => {
    const left = Math.floor((width - text.length) / 2);
    return text.padStart(text.length + left).padEnd(width);
  };
  const drawn = (texts: readonly string[], place: (text: string, width: number) => string) =>
    `${bar}${texts.map((text, at) => ` ${place(text, widths[at] ?? 0)} `).join(bar)}${bar}\n`;
  const body = rows.map((row) => drawn(row, (text, width) => text.padStart(width))).join('');
  return `${line('┌┬┐')}${drawn(heads, middle)}${line('├┼┤')}${body}${line('└┴┘')}`;
}

/** Formats a size, such as `2.1 MB`. */
export function sizeText(bytes: number): string {
  if (bytes >= 1e9) return `${(bytes / 1e9).toFixed(1)} GB`;
  const [size, unit] = bytes < 1e6 ? [bytes / 1e3, 'kB'] : [bytes / 1e6, 'MB'];
  return `${size < 10 ? size.toFixed(1) : Math.round(size)} ${unit}`;
}
