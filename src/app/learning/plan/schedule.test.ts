import { expect, it } from 'vitest';
import { LessonFolder } from '../../../cli/lesson/folder.ts';
import { readLesson } from '../../../lesson/read/index.ts';
import { incidentMinutes } from './incident-minutes.ts';
import { changesBetween } from './plan-changes.ts';
import { dueOf, scheduleOf, taskAfter } from './schedule.ts';

const task = (id, points = 5) => ({ id, kind: 'lesson', lesson: id, points });
const weeks = [
  { id: 'w1', due: '2027-03-07', tasks: [task('demo', 0), task('a'), task('b')] },
  { id: 'w2', due: '2027-03-14', tasks: [task('c')] },
];
const plan = { weeks };
const statesOf = (states) => (each) => states[each.id] ?? 'new';

it.each([
  ['2027-03-07', {}, 'a', []],
  ['2027-03-07', { a: 'started' }, 'a', []],
  ['2027-03-07', { a: 'started', b: 'done' }, 'c', []],
  ['2027-03-07', { b: 'done' }, 'a', []],
  ['2027-03-08', { a: 'done' }, 'c', ['b']],
  ['2027-03-15', { a: 'done' }, 'b', ['b', 'c']],
  ['2027-03-15', { a: 'done', b: 'done', c: 'done' }, undefined, []],
])('on %s with %j, the next task is %s, and %j are overdue', (today, states, next, overdue) => {
  const schedule = scheduleOf(plan, statesOf(states), today);
  expect(schedule.next?.task.id).toBe(next);
  expect(schedule.overdue.map((late) => late.task.id)).toEqual(overdue);
});

it('offers the next open task after a task, and an earlier one after the last', () => {
  const after = (id, states) =>
    taskAfter(plan, (each) => each.id === id, statesOf(states))?.task.id;
  expect(after('a', { b: 'done' })).toBe('c');
  expect(after('c', { a: 'done' })).toBe('b');
  expect(after('c', { a: 'done', b: 'done' })).toBeUndefined();
});

it('offers an optional task only in a plan without points, and never as overdue', () => {
  const demos = { weeks: [{ ...weeks[0], tasks: [task('x', 0), task('y', 0)] }] };
  const mixed = { weeks: [weeks[1], weeks[0]] };
  expect(taskAfter(mixed, ({ id }) => id === 'c', statesOf({}))?.task.id).toBe('a');
  const { next, overdue } = scheduleOf(demos, statesOf({ x: 'done' }), '2027-03-20');
  expect([next.task.id, dueOf(next), overdue]).toEqual(['y', undefined, []]);
});

it('lists each change of a revision', () => {
  const revised = [
    { ...weeks[0], due: undefined, tasks: [{ ...task('a', 8), lesson: 'a2' }, task('new')] },
    { ...weeks[1], title: 'Renamed', tasks: [task('b'), task('c')] },
  ];
  const changes = changesBetween(plan, { weeks: revised }, () => false);
  expect(changes.map((change) => `${change.is} ${(change.task ?? change.week).id}`)).toEqual([
    'due w1',
    'replaced a',
    'points a',
    'added new',
    'moved b',
    'removed demo',
  ]);
});

it.each([1, 2, 3])('shows the length that an incident of level %d has', (level) => {
  const { value } = readLesson(new LessonFolder('lessons').read, `incident-1-${level}-monday`);
  expect(incidentMinutes[level]).toBe(value.lesson.minutes);
});
