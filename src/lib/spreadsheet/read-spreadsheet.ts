/** Reads a table as spreadsheets and learning platforms save it. Its content decides the format, not its name. */
import { decodeNames } from '../import/zip-names.ts';
import { readDelimitedText } from './delimited-text.ts';
import { elementsIn, textIn } from './markup.ts';
import { readWorkbook } from './workbook.ts';

export type Sheet = readonly (readonly string[])[];

/** `format`: a binary .xls, .ods, .numbers or PDF file, for example. `encoding`: text in an unknown code page. */
export type SpreadsheetProblem = 'format' | 'encoding';

/** @param text the file's text, if it is Unicode. */
export function readSpreadsheet(
  bytes: Uint8Array,
  text: string | undefined,
): readonly Sheet[] | SpreadsheetProblem {
  if (bytes[0] === 0x50 && bytes[1] === 0x4b && bytes[2] === 3) return sheetsOfZip(bytes);
  const isBinary = text === undefined ? bytes.includes(0) : text.includes('\0');
  if (isBinary) return 'format';
  const decoded = text ?? decodeCodePage(bytes);
  if (decoded === undefined) return 'encoding';
  if (/^(%PDF|\{\\rtf)/.test(decoded)) return 'format';
  // Many school systems give an HTML table the name .xls.
  if (!/^\s*</.test(decoded) || !/<table\b/i.test(decoded)) return [readDelimitedText(decoded)];
  const rows = elementsIn(decoded, 'tr|Row');
  return [rows.map((row) => elementsIn(row.content, 'td|th|Cell').map((td) => textIn(td.content)))];
}

function sheetsOfZip(bytes: Uint8Array): readonly Sheet[] | SpreadsheetProblem {
  try {
    const sheets = readWorkbook(bytes);
    return sheets.length > 0 ? sheets : 'format';
  } catch {
    return 'format';
  }
}

/** Decodes Excel's plain CSV, which is GBK in China and Windows-1252 in the West. */
function decodeCodePage(bytes: Uint8Array): string | undefined {
  const { names, isDoubtful } = decodeNames([bytes], { isFromUnix: true, prefersChinese: false });
  return isDoubtful ? undefined : names[0]?.replaceAll(/\r\n?/g, '\n');
}
