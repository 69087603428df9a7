import { expect, it } from 'vitest';
import { nextLessonStep, nextStep } from './next-step.ts';
import { entry, learner } from './testing.ts';

const [a, b, c, d] = [entry('a'), entry('b', { addedSteps: ['two'] }), entry('c'), entry('d')];
const all = ['a', 'b', 'c', 'd'];
const followed = { lessons: [d, b], exams: [] };
const added = [entry('week-1'), entry('week-2')];
const exam = { is: 'running-exam', examId: 'cka-1', href: '#attempt=cka-1', msLeft: 1 };
const weak = (...ids: string[]) => ids.map((lessonId) => ({ is: 'weak-topic', lessonId }));
const sets = [
  { id: 'mock' },
  { id: 'long', draw: 4, minutes: 30 },
  { id: 'short', draw: 2, minutes: 15 },
];

const situationOf = ({ finished = [], steps = {}, open, ...rest }) => ({
  contents: { path: [a, b, c, d], challenges: [entry('puzzle')] },
  learner: learner(finished, steps, open),
  ...{ finished, suggested: [], added: [], hasDueDrills: false },
  ...rest,
});

const busy = { followed, hasDueDrills: true, suggested: weak('c') };

it.each([
  ['a running exam first', { ...busy, open: 'a', suggested: [...weak('c'), exam] }, 'running-exam'],
  ['then the open lesson', { ...busy, open: 'a' }, 'unfinished a'],
  ['or a started one', { ...busy, steps: { b: ['one'] } }, 'unfinished b'],
  ['then a weak topic', busy, 'weakTopic c'],
  ['then the path, even while drills are due', { ...busy, suggested: [] }, 'path d'],
  [
    'due drills once no lesson is left',
    { finished: all, steps: { b: ['two'] }, hasDueDrills: true },
    'drills',
  ],
  ['the first lesson for a newcomer', {}, 'first a'],
  [
    'no unknown or finished suggestion',
    { suggested: weak('x', 'a', 'd'), finished: ['a'] },
    'weakTopic d',
  ],
  ["in the path's order", { followed, finished: ['d'], open: 'd' }, 'path b'],
  ['no abandoned lesson outside the path', { followed, steps: { a: ['one'] } }, 'path d'],
  [
    "no abandoned lesson at a lesson's end",
    { finished: ['c'], open: 'c', steps: { a: ['one'] } },
    'following d',
  ],
  ['the lesson after the latest one', { finished: ['d', 'b', 'puzzle'] }, 'following c'],
  ['a skipped lesson after the last one', { finished: ['d'] }, 'following a'],
  ['another lesson after the path', { followed, finished: ['d', 'b'] }, 'following c'],
  [
    "practice after an exam's lessons",
    { followed: { lessons: [a], exams: sets }, finished: ['a'] },
    'practice short',
  ],
  ["a teacher's lesson before the first one", { added }, 'added week-1'],
  [
    'the rest of the open pack',
    { added, followed, finished: ['week-1'], open: 'week-1' },
    'added week-2',
  ],
  ['a new step of a finished lesson', { finished: all }, 'newSteps b'],
  ['a challenge after all lessons', { finished: all, steps: { b: ['two'] } }, 'challenge puzzle'],
  [
    'an incident after everything',
    { finished: [...all, 'puzzle'], steps: { b: ['two'] } },
    'on-call',
  ],
])('the next step is %s', (_, given, expected) => {
  const step = nextStep(situationOf(given));
  expect(`${step.reason ?? step.is} ${(step.entry ?? step.exam)?.id ?? ''}`.trim()).toBe(expected);
});

it('the next lesson ignores exams and drills', () => {
  expect(nextLessonStep(situationOf({ ...busy, suggested: [exam] }))?.entry).toBe(d);
});
