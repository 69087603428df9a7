/** Gates G15 and G16: solutions with leftover objects, and with pauses. */
import { expect, it } from 'vitest';
import { templateFiles } from '../../src/cli/lesson/author/lesson-template.ts';
import { checkById } from '../../src/lesson/check/check-by-id.ts';
import { noCache } from '../../src/lesson/check/play-cache.ts';
import { lastTaskOf, missedWithHabits } from '../../src/lesson/check/play-habits.ts';
import { readLesson } from '../../src/lesson/read/index.ts';
import { allGates } from './check-options.ts';

const slow = { timeout: 300_000 };
const readerOf = (files: Record<string, string>) => (path: string) =>
  path in files ? Buffer.from(files[path]) : undefined;

const drill = `
minutes: 1
lesson: pods
vary: {}
wait: 15s
title: {en: Pod, zh: 容器}
text: {en: Run web., zh: 运行它。}
explanation: {en: So., zh: 如此。}
goals:
  - {id: prefix, points: 1, cel: 'size(pods.filter(p, p.metadata.name.startsWith("web"))) == 1', en: One, zh: 一}
  - {id: hurry, points: 1, assert: {kind: Pod, metadata: {name: web}, status: {phase: Running}}, en: Runs, zh: 运行}
solutions:
  short: [kubectl run web --image=busybox:1.36 --restart=Never -- sleep 60, ls]
  long: [kubectl run web --image=nginx]
wrong:
  none: {points: 0, run: []}
undo: [kubectl delete pod web --now]
`;

function check(courses: string[], more = '') {
  const read = readerOf({
    'practice/drills/web.yaml': drill + more,
    'pods/lesson.yaml': '',
    'courses/basics.yaml': '{builtIn: true, lessons: [pods]}',
  });
  return checkById(read, courses, 'drills/web', allGates);
}

const finding = (gate: string, way: string, goal: string) => ({
  ...{ gate, way },
  cause: expect.stringContaining(`misses goal "${goal}"`),
});

it("only warns about a teacher's task", slow, () => {
  expect(check([])).toMatchObject({
    problems: [],
    warnings: [finding('G15', 'leftovers', 'prefix'), finding('G16', 'slowly', 'hurry')],
  });
});

it('fails a built-in task, except for a waived goal', slow, () => {
  const waive = 'waive: {G16 goal hurry: It is a race., G16 goal prefix: Unused.}';
  expect(check(['basics'], waive).problems).toMatchObject([
    finding('G15', 'leftovers', 'prefix'),
    { cause: 'the waiver "G16 goal prefix" is unused: remove it' },
  ]);
});

it("finds the goal of a lesson's last task that counts all Pods", slow, () => {
  const read = readerOf(templateFiles('new'));
  const source = readLesson((path) => read(path.replace('new/', '')), 'new').value;
  const last = lastTaskOf(source);
  const step = { ...last, goals: [...last.goals, { id: 'all', cel: 'size(pods) == 3' }] };
  const lesson = { ...source.lesson, steps: [...source.lesson.steps.slice(0, -1), step] };
  const missed = (habit) => missedWithHabits({ ...source, lesson }, step, [habit], noCache);
  expect(missed('leftovers')).toMatchObject([{ id: 'all' }]);
  expect(missed('slowly')).toEqual([]);
});
