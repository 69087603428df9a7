/** Reads the texts of the cells of an .xlsx file. A formula gives its stored value. */
import readXlsxFile from 'read-excel-file/universal';

/** Returns the rows of each sheet. Rejects if the file is no workbook. */
export async function readWorkbook(bytes: Uint8Array): Promise<string[][][]> {
  const sheets = await readXlsxFile(Uint8Array.from(bytes).buffer);
  return sheets.map(({ data }) =>
    data.map((row) =>
      row.map((cell) => (cell instanceof Date ? cell.toJSON() : String(cell ?? ''))),
    ),
  );
}
