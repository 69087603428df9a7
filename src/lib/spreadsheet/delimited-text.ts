/** Reads CSV, and the same with the semicolons or tabs that spreadsheets use in its place. */

const separators = ['\t', ';', ',', '|', '，'];

/** Returns the rows of a text whose lines end in line feeds. */
export function readDelimitedText(text: string): string[][] {
  // Excel's own line, which names the separator.
  const [line = '', named] = /^"?sep=(.)"?\n/i.exec(text) ?? [];
  const body = text.slice(line.length);
  return splitRows(body, named ?? guessSeparator(body));
}

/** Returns the separator that gives the most rows of one width. A comma may also be part of every name. */
function guessSeparator(text: string): string {
  // A tab inside quotes keeps a student number from being converted.
  const sample = text.slice(0, 20_000).replaceAll(/"[^"\n]*"/g, 'x');
  const scores = separators.map((separator) => {
    const widths = splitRows(sample, separator).map(({ length }) => length);
    const countOf = (width: number): number => widths.filter((each) => each === width).length;
    return Math.max(0, ...[...new Set(widths)].filter((width) => width > 1).map(countOf));
  });
  const best = Math.max(...scores);
  return best === 0 ? ',' : (separators[scores.findIndex((score) => score >= 0.7 * best)] ?? ',');
}

function splitRows(text: string, separator: string): string[][] {
  const rows: string[][] = [];
  let row: string[] = [];
  const quoted = / *"((?:[^"]|"")*)" */y;
  const endsCell = (at: number): boolean => [separator, '\n', undefined].includes(text[at]);
  for (let start = 0; start < text.length;) {
    quoted.lastIndex = start;
    const match = quoted.exec(text);
    const inner = match && endsCell(quoted.lastIndex) ? match[1] : undefined;
    let end = inner === undefined ? start : quoted.lastIndex;
    while (!endsCell(end)) end++;
    row.push(inner?.replaceAll('""', '"') ?? text.slice(start, end));
    if (text[end] !== separator) {
      rows.push(row);
      row = [];
    }
    start = end + 1;
  }
  return row.length > 0 ? [...rows, [...row, '']] : rows;
}
