/**
 * The record of the lessons that have passed the gates with mutants. Those gates take a third to a half
 * of a check, and test mainly how strict the goals are, so `npm test` repeats them only after a change.
 * The same holds for the second solution and the wrong attempts of an exam's task or a drill.
 */
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { isPractice } from '../../src/lesson/exam/check/check-practice.ts';

const recordFile = 'tests/lessons/checked-lessons.json';

const readRecord = (): Record<string, string> => JSON.parse(readFileSync(recordFile, 'utf8'));

/** Returns a hash of the names and contents of all files of a lesson. */
function hashOf(id: string): string {
  const hash = createHash('sha256');
  if (isPractice(id))
    return hash
      .update(readFileSync(`lessons/practice/${id}.yaml`))
      .digest('hex')
      .slice(0, 16);
  for (const name of readdirSync(`lessons/${id}`, {
    recursive: true,
    encoding: 'utf8',
  }).toSorted()) {
    const file = `lessons/${id}/${name}`;
    if (statSync(file).isFile()) hash.update(`${name}\0`).update(readFileSync(file)).update('\0');
  }
  return hash.digest('hex').slice(0, 16);
}

export const isUnchangedSinceFullCheck = (id: string): boolean => readRecord()[id] === hashOf(id);

export function recordFullCheck(id: string): void {
  const entries = Object.entries({ ...readRecord(), [id]: hashOf(id) });
  const sorted = Object.fromEntries(entries.toSorted(([a], [b]) => (a < b ? -1 : 1)));
  writeFileSync(recordFile, `${JSON.stringify(sorted, undefined, 2)}\n`);
}
