/** Stored results are judged by the goals that they were given, so an edition never changes. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { contentsOf, readerOf } from '../../src/cli/lesson/folder.ts';
import { practiceIn } from '../../src/cli/lesson/practice.ts';
import { digest } from '../../src/lesson/check/play-cache.ts';
import { drillSet } from '../../src/lesson/exam/exam.ts';
import { valueOf } from '../../src/lesson/exam/read/read-exam.ts';
import { readTask } from '../../src/lesson/exam/read/read-task.ts';
import { goalExpressions } from '../../src/lesson/goals/expressions.ts';
import { readLesson } from '../../src/lesson/read/index.ts';
import { withEarlierValues } from '../../src/lesson/earlier-values.ts';
import { minorOf } from '../../src/lib/kubernetes/releases.ts';
import { releaseOfWorld } from '../../src/lib/kubernetes/world-name.ts';

const folder = 'lessons';
const read = readerOf(folder);

/** Returns the names that expressions use, directly or through other names. */
const namesIn = (expressions, names) =>
  Object.entries(names).reduceRight((used, [name, expression]) => {
    const code = [...expressions, ...Object.values(used)].join(' ').replaceAll(/"[^"]*"/g, '');
    return code.split(/\W+/).includes(name) ? { ...used, [name]: expression } : used;
  }, {});

/** Returns the lines of the oldest release, and those that differ on a later one, marked with it. */
function onEachRelease(part, world, linesOf) {
  const found = new Map();
  for (const release of [...Object.keys(world.earlierValues ?? {}), releaseOfWorld(world.name)]) {
    const mark = found.size === 0 ? '' : ` on ${minorOf(release)}`;
    for (const line of linesOf(withEarlierValues(part, world, release)))
      if (!found.has(line)) found.set(line, line + mark);
  }
  return [...found.values()];
}

function editionsOfLesson(id) {
  const { lesson } = valueOf(readLesson(read, id));
  return onEachRelease(lesson, lesson.world, linesOfLesson);
}

function linesOfLesson({ id, steps, names }) {
  return steps.flatMap(({ id: step, goals, earlierGoals = [], questions = [] }) =>
    [...earlierGoals, goals].map((edition, i) => {
      const used = namesIn(edition.flatMap(goalExpressions), names);
      const answers = questions.map((question) => [question.id, question.answer]);
      return `${id}/${step} ${i + 1} ${digest(edition, used, answers)}`;
    }),
  );
}

function editionsOfTask(path) {
  const [kind, id] = path.split('/');
  const set = kind === 'drills' ? drillSet : 'exam';
  const tasks = [1, 2, 3].map((seed) => valueOf(readTask(read, { set, id, seed })).task);
  return onEachRelease(tasks, tasks[0].module.lesson.world, (own) => linesOfTask(path, own));
}

function linesOfTask(path, tasks) {
  return Array.from({ length: tasks[0].edition }, (_, i) => {
    const goals = tasks.flatMap((task) => (task.earlierEditions[i] ?? task).goals);
    const judged = goals.map((goal) => [goal.id, goal.points, goal.needs, goal.test]);
    return `${path} ${i + 1} ${digest(judged, tasks[0].settleMs)}`;
  });
}

test('no recorded edition of any goals has changed', async () => {
  const { lessons, challenges } = contentsOf(folder);
  const tasks = practiceIn(folder).filter((path) => !path.startsWith('exams/'));
  const editions = [
    ...[...lessons, ...challenges].flatMap(editionsOfLesson),
    ...tasks.flatMap(editionsOfTask),
  ].toSorted();
  const file = join(import.meta.dirname, 'goal-editions.txt');
  const recorded = readFileSync(file, 'utf8').split('\n').filter(Boolean);
  expect(
    recorded.filter((line) => !editions.includes(line)),
    'copy the old goals to earlierGoals: see "Changing a released lesson" in lessons/FORMAT.md',
  ).toEqual([]);
  await expect(`${editions.join('\n')}\n`).toMatchFileSnapshot(file);
});
