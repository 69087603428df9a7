/** The record of the files with which each built-in lesson last passed the slow gates. */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { posix } from 'node:path';

export const recordFile = 'tests/lessons/passed-gates.txt';

/** Returns a line of the record. Moving a lesson to another course does not change it. */
export function recordLine(id: string, files: readonly string[]): string {
  const hash = createHash('sha256');
  for (const file of files) hash.update(`${posix.basename(file)}\0`).update(readFileSync(file));
  return `${id} ${hash.digest('hex').slice(0, 12)}`;
}

/** Returns the ids of the entries that are new, or whose files differ from the record. */
export function changedEntries(
  entries: ReadonlyMap<string, readonly string[]>,
  record: string,
): string[] {
  const passed = new Set(record.split(/\r?\n/));
  return [...entries].filter(([id, files]) => !passed.has(recordLine(id, files))).map(([id]) => id);
}
