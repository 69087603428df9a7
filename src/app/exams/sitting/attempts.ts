/** The exams that the learner has handed in. */
import type { ExamFile } from '../../../worker/for-lessons.ts';
import { Table } from './database.ts';

const results = new Table<'results', ExamFile>('results');

export const keyOfResult = ({ exam, seed, at }: ExamFile): string =>
  `${exam}.${seed}.${Date.parse(at)}`;

/** Returns the address of a stored result's review. */
export const addressOfResult = (file: ExamFile): string =>
  `#exam=${file.exam}&result=${keyOfResult(file)}`;

/** Returns the results of one exam or of all, newest first. */
export async function listResults(exam?: string): Promise<ExamFile[]> {
  const found = await results.read(exam === undefined ? '' : `${exam}.`);
  return [...found.values()].toSorted((a, b) => Date.parse(b.at) - Date.parse(a.at));
}

export const getResult = async (key: string): Promise<ExamFile | undefined> =>
  (await results.read(key)).get('');

/**
 * Adds a result, or updates the one with the same exam, seed and time. Returns false if it could not
 * be stored. `file` must be plain data, not a `$state` proxy.
 */
export const saveResult = (file: ExamFile): Promise<boolean> =>
  results.write(keyOfResult(file), file);
