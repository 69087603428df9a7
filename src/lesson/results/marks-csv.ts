/** The CSV file with one row for each result. The page's first script has result-row.ts, and no CSV library. */
import { formatCsv } from '../../lib/formats/csv.ts';
import { marksRows, type ResultRow } from './result-row.ts';

export const marksCsv = (rows: readonly ResultRow[]): string => formatCsv(marksRows(rows));
