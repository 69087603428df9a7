/**
 * Stored results are judged by the goals that they were given, so a frozen edition never changes: not
 * its file, and not what the parser makes of it. After `lesson freeze`, run this file with `-u`.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readerOf } from '../../src/cli/lesson/folder.ts';
import { digest } from '../../src/lesson/check/play-cache.ts';
import { frozenStepOf } from '../../src/lesson/exam/causes/frozen-causes.ts';
import { drillSet } from '../../src/lesson/exam/exam.ts';
import { valueOf } from '../../src/lesson/exam/read/read-exam.ts';
import { readTask } from '../../src/lesson/exam/read/read-task.ts';
import { readIndex } from '../../src/lesson/frozen/frozen-index.ts';
import {
  renameInExpression,
  renameInGoal,
  variablesOf,
} from '../../src/lesson/frozen/name-uses.ts';
import { acceptedReleases } from '../../src/lesson/lesson-world.ts';
import { Problems, readLesson } from '../../src/lesson/read/index.ts';
import { withEarlierValues } from '../../src/lesson/earlier-values.ts';
import { minorOf } from '../../src/lib/kubernetes/releases.ts';
import { allStepsOf } from '../../src/lesson/results/editions.ts';

const read = readerOf('lessons');

const withoutAlias = (name) => name.replace(/_\d+$/, '');

const isFrozen = ({ unfrozen }, step, number) =>
  !unfrozen?.editions.some((each) => each.step === step && each.number === number);

/** Returns the lines of the oldest release, and those that differ on a later one, marked with it. */
function onEachRelease(part, world, linesOf) {
  const found = new Map();
  for (const release of acceptedReleases(world)) {
    const mark = found.size === 0 ? '' : ` on ${minorOf(release)}`;
    for (const line of linesOf(withEarlierValues(part, world, release)))
      if (!found.has(line)) found.set(line, line + mark);
  }
  return [...found.values()];
}

function editionsOfLesson(id) {
  const source = valueOf(readLesson(read, id));
  const whole = { ...source.lesson, steps: allStepsOf(source.lesson) };
  return onEachRelease(whole, source.lesson.world, ({ steps, names }) =>
    steps.flatMap(({ id: step, goals, earlierGoals = [], questions = [] }) =>
      [...earlierGoals, goals].flatMap((edition, i) => {
        if (!isFrozen(source, step, i + 1)) return [];
        const used = [...variablesOf(edition, [], names)]
          .filter((name) => name in names)
          .map((name) => [withoutAlias(name), renameInExpression(names[name], withoutAlias)]);
        const judged = edition.map((goal) => renameInGoal(goal, withoutAlias));
        const answers = questions.map((question) => [question.id, question.answer]);
        return `${id}/${step} ${i + 1} ${digest(judged, Object.fromEntries(used), answers)}`;
      }),
    ),
  );
}

function editionsOfTask(kind, id) {
  const set = kind === 'drills' ? drillSet : 'exam';
  const sourceOf = (seed) => valueOf(readTask(read, { set, id, seed }));
  const sources = [1, 2, 3].map(sourceOf);
  const { cause } = sources[0];
  if (cause === undefined) return editionsOfSeeds(`${kind}/${id}`, sources);
  return [...cause.seeds].flatMap(([name, seed]) =>
    editionsOfSeeds(`${kind}/${id} ${seed} ${name}`, [sourceOf(seed)]),
  );
}

function editionsOfSeeds(label, sources) {
  const bySeed = sources.map(({ task }) => [...task.earlierEditions, task]);
  return onEachRelease(bySeed, sources[0].task.module.lesson.world, (own) =>
    own[0].flatMap(({ settleMs, isRepair }, i) => {
      if (!isFrozen(sources[0], frozenStepOf(sources[0].cause?.name), i + 1)) return [];
      const goals = own.flatMap((editions) => editions[i].goals);
      const judged = goals.map((goal) => [goal.id, goal.points, goal.needs, goal.test]);
      if (isRepair) judged.push(goals.map(({ about }) => about));
      return `${label} ${i + 1} ${digest(judged, settleMs)}`;
    }),
  );
}

test('no frozen edition of any goals has changed', async () => {
  const index = readIndex(read, new Problems());
  const releases = [...new Set(index.map(({ release }) => release))].map(
    (release) => `released/${release} ${digest(index.filter((line) => line.release === release))}`,
  );
  const editions = [...new Set(index.map(({ entry }) => entry))]
    .map((entry) => entry.split('/'))
    .flatMap(([kind, id]) =>
      /tasks|drills/.test(kind) ? editionsOfTask(kind, id) : editionsOfLesson(id),
    )
    .concat(releases)
    .toSorted();
  const file = join(import.meta.dirname, 'goal-editions.txt');
  const recorded = readFileSync(file, 'utf8').split('\n').filter(Boolean);
  expect(
    recorded.filter((line) => !editions.includes(line)),
    'stored marks would change: see "Changing a released lesson" in docs/maintaining-lessons.md',
  ).toEqual([]);
  await expect(`${editions.join('\n')}\n`).toMatchFileSnapshot(file);
});
