/** Writes CSV (RFC 4180) for spreadsheets. */

export type CsvCell = string | number | undefined;

/** Returns a CSV file. Its byte order mark makes Excel read it as UTF-8. */
export const formatCsv = (rows: readonly (readonly CsvCell[])[]): string =>
  `\ufeff${rows.map((row) => `${row.map(formatCell).join(',')}\r\n`).join('')}`;

function formatCell(cell: CsvCell): string {
  if (cell === undefined || cell === '') return '';
  if (typeof cell === 'number') return String(cell);
  // Where the list separator is a semicolon, Excel starts a new cell after one, even inside quotes.
  const text = cell.replaceAll(/(^|;)(?=[\s"]*[=+\-@＝＋－＠])/g, "$1'");
  // A tab keeps a student number such as 007 from being changed. One that Excel shows as it is needs none.
  const isNumeric = /^\d[\d.e]*$/i.test(text) && !/^[1-9]\d{0,10}$/.test(text);
  return `"${isNumeric ? '\t' : ''}${text.replaceAll('"', '""')}"`;
}
