/**
 * Records the exams of a release: each blueprint that has changed, in `lessons/practice/released`,
 * and the order of each question's options, for tests/lessons/exam-releases.test.ts.
 * docs/maintaining-lessons.md has the command. An argument replaces the name of the release.
 */
import { appendFileSync, readdirSync, writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import { stringify } from 'yaml';
import { readerOf } from '../src/cli/lesson/folder.ts';
import type { Blueprint } from '../src/lesson/exam/blueprint.ts';
import { readExamSource, valueOf } from '../src/lesson/exam/read/read-exam.ts';
import { releasedFile } from '../src/lesson/exam/read/released.ts';
import { currentRelease } from '../src/lib/release.ts';
import { optionDigests, optionsFile } from '../tests/lessons/question-options.ts';

const release = process.argv[2] ?? currentRelease;
const header =
  '# Stored results are marked with these lists. Only tools/record-exams.ts may add to them.\n';

function yamlOf({ minutes, pass, tasks, pools }: Blueprint): string {
  const points = Object.fromEntries(tasks.map((task) => [task.id, task.points]));
  return stringify([
    { release, minutes, pass, ...(tasks.length > 0 ? { tasks: points } : { pools }) },
  ]);
}

const lines = new Set<string>();
for (const name of readdirSync('lessons/practice/exams').toSorted()) {
  const id = basename(name, '.yaml');
  const { entry, current, released, bank } = valueOf(readExamSource(readerOf('lessons'), id, 1));
  // A practice set is verified by its domains, not by a list.
  if (entry.draw !== undefined) continue;
  for (const question of bank) lines.add(`${question.id} ${optionDigests(question).join(' ')}\n`);
  if (released.map(yamlOf).includes(yamlOf(current))) continue;
  appendFileSync(
    `lessons/${releasedFile(id)}`,
    (released.length === 0 ? header : '') + yamlOf(current),
  );
  console.log(`recorded ${id}`);
}
writeFileSync(optionsFile, [...lines].join(''));
