/** Downloads a table for Excel, which changes numbers such as 007 in a CSV file. Load this with `import()`. */
import writeXlsxFile from 'write-excel-file/universal';
import type { CsvCell } from '../../../lib/formats/csv.ts';
import { download } from '../../ui/download.ts';

type Rows = readonly (readonly CsvCell[])[];

/** Returns an .xlsx file. A text gets the format Text, so it is no number or formula even after an edit. */
export function formatWorkbook(rows: Rows): Promise<Blob> {
  const cells = rows.map((row) =>
    row.map((value) => (typeof value === 'string' ? { value, type: String, format: '@' } : value)),
  );
  const columns = rows[0]?.map(() => ({ width: 18 })) ?? [];
  return writeXlsxFile(cells, { columns, stickyRowsCount: 1 }).toBlob();
}

export async function downloadWorkbook(name: string, rows: Rows): Promise<void> {
  const file = await formatWorkbook(rows);
  download(name, new Uint8Array(await file.arrayBuffer()), file.type);
}
