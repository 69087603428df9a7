/** Reads CSV, and the same with the semicolons or tabs that spreadsheets use in its place. */
import Papa from 'papaparse';

/** The first of two equally good separators wins: a comma may also be part of every name. */
const separators = ['\t', ';', ',', '|', '，'];

/** Returns the rows of a text whose lines end in line feeds, or `quotes` if one swallows other cells. */
export function readDelimitedText(text: string): string[][] | 'quotes' {
  // Excel's own line, which declares the separator.
  const [line = '', declared] = /^"?sep=(.)"?\n/i.exec(text) ?? [];
  const body = text.slice(line.length);
  const { data, errors } = Papa.parse<string[]>(body, {
    delimiter: declared ?? separatorOf(body),
    newline: '\n',
  });
  return errors.some(({ type }) => type === 'Quotes') ? 'quotes' : data;
}

/** Papa Parse expects a table in the first lines, so it is not shown the titles. */
function separatorOf(text: string): string {
  const rows = text.split('\n').filter((row) => separators.some((each) => row.includes(each)));
  const options = { delimitersToGuess: separators, newline: '\n', preview: 1 } as const;
  return Papa.parse(rows.join('\n'), options).meta.delimiter;
}
