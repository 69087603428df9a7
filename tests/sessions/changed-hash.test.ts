/** Opens the histories inside results, exams, classes, browser stores and branches as a later release would. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readSession } from '../../src/session/session-file.ts';
import { openInLaterRelease, readRecorded, releases, sessionsOf } from './recorded.ts';

function historiesIn(value) {
  if (typeof value !== 'object' || value === null) return [];
  const inner = Object.values(value).flatMap(historiesIn);
  if (value.format !== 'kubarium-session') return inner;
  const { branches = [], record: _record, book: _book, ...shared } = value;
  return [value, ...branches.map((branch) => ({ ...shared, ...branch })), ...inner];
}

/** By their inputs. A copy whose record has the final state replaces one without. */
const histories = new Map();
const keyOf = ({ inputs }) => JSON.stringify(inputs);
for (const file of readdirSync(import.meta.dirname, { recursive: true }).toSorted()) {
  // The other test files of this folder open these.
  if (!file.endsWith('.json') || /solved|finished|wrong-answers|skipped-addon/.test(file)) continue;
  for (const history of historiesIn(
    JSON.parse(readFileSync(join(import.meta.dirname, file), 'utf8')),
  )) {
    if (history.record && !histories.get(keyOf(history))?.[1].record.end)
      histories.set(keyOf(history), [
        `${file} ${history.lesson?.id ?? ''} ${history.id ?? ''}`,
        history,
      ]);
  }
}
for (const release of releases)
  for (const name of sessionsOf(release))
    histories.delete(keyOf(readRecorded(release, name).session));

test.each([...histories.values()])('%s has no differences, and gets no inputs', (_, history) => {
  const { session, differences } = openInLaterRelease(readSession(history));
  expect(differences).toEqual([]);
  expect(session.inputs).toHaveLength(history.inputs.length);
});
