/** Runs `lesson results`, and returns what it prints. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { vi } from 'vitest';
import { printResults, type ResultsOptions } from '../../src/cli/lesson-results/results.ts';
import { textOf } from '../../src/kernel/bytes.ts';

export async function resultsOf(paths: readonly string[], options: Partial<ResultsOptions> = {}) {
  const out = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  const errorLog = vi.spyOn(console, 'error').mockReturnValue(undefined);
  try {
    const code = await printResults(paths, {
      folders: ['lessons'],
      decodeName: textOf,
      ...options,
    });
    const [rows, errors] = [out, errorLog].map(({ mock }) => mock.calls.flat() as string[]);
    return { code, rows, errors, printed: rows.join('') };
  } finally {
    out.mockRestore();
    errorLog.mockRestore();
  }
}

/** Writes files into a folder, and returns their paths. */
export const writeFiles = (folder: string, files: Record<string, object>): string[] =>
  Object.entries(files).map(([name, content]) => {
    const path = join(folder, name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, content instanceof Uint8Array ? content : JSON.stringify(content));
    return path;
  });

/** Marks files that it writes into a folder. The folder's name is left out of what it returns. */
export async function printedResults(folder: string, files: Record<string, object>, options = {}) {
  const csv = join(folder, 'marks.csv');
  const local = (texts: string[]) => texts.map((text) => text.replaceAll(`${folder}/`, ''));
  const all = { folders: [folder, 'lessons'], csv, ...options };
  const { code, rows, errors } = await resultsOf(writeFiles(folder, files), all);
  const table = local(readFileSync(csv, 'utf8').split('\r\n'));
  return { code, rows: local(rows), errors: local(errors), csv: table };
}
