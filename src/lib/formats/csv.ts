/** Writes CSV (RFC 4180) for learning platforms and spreadsheets. */
import Papa from 'papaparse';

export type CsvCell = string | number | undefined;

/**
 * Returns a CSV file. Its byte order mark makes Excel read it as UTF-8. Texts are exact, such as the
 * student number 007, unless a spreadsheet would run them as a formula.
 */
export function formatCsv(rows: readonly (readonly CsvCell[])[]): string {
  const cells = rows.map((row) =>
    row.map((cell) => (typeof cell === 'string' ? asText(cell) : cell)),
  );
  const quotes = (cell: unknown): boolean => typeof cell === 'string' && cell !== '';
  return `\ufeff${Papa.unparse(cells, { quotes })}\r\n`;
}

/** Where the list separator is a semicolon, Excel starts a new cell after one, even inside quotes. */
const asText = (text: string): string => text.replaceAll(/(^|;)(?=[\s"]*[=+\-@＝＋－＠])/g, "$1'");
