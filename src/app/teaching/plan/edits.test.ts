import { expect, it } from 'vitest';
import {
  type CoursePlan,
  planLimits,
  type PlanTask,
  type PlanWeek,
} from '../../../worker/for-plans.ts';
import { fillDueDates, insertWeek, moveWeek, outcomesOf, placeTask, removeWeek } from './edits.ts';

const task = (id: string, lesson = id): PlanTask => ({ id, kind: 'lesson', lesson, points: 1 });
const week = (id: string, ...tasks: PlanTask[]): PlanWeek => ({
  id,
  title: id,
  outcomes: [],
  tasks,
});
const first = week('one', task('a'), task('b'));
const plan: CoursePlan = {
  ...{ id: 'p', revision: 0, language: 'en', title: '', about: '', retired: [] },
  weeks: [first, week('two', task('c')), week('three')],
};
const outline = ({ weeks }: CoursePlan): string =>
  weeks.map(({ id, tasks }) => `${id}:${tasks.map((each) => each.id).join('')}`).join(' ');

it.each([
  [placeTask(task('a'), 'one', 1), 'one:ba two:c three:'],
  [placeTask(task('a'), 'two'), 'one:b two:ca three:'],
  [placeTask(task('a'), 'removed'), 'one:ab two:c three:'],
  [placeTask(task('d', 'a'), 'two'), 'one:ab two:c three:'],
  [moveWeek('one', 1), 'two:c one:ab three:'],
  [insertWeek(week('four'), 3), 'one:ab two:c three: four:'],
])('edit %# has the same result when it is made twice', (edit, expected) => {
  expect([outline(edit(plan)), outline(edit(edit(plan)))]).toEqual([expected, expected]);
});

it('a restored week leaves out a lesson that was added elsewhere meanwhile', () => {
  const changed = placeTask(task('d', 'a'), 'three')(removeWeek('one')(plan));
  expect(outline(insertWeek(first, 0)(changed))).toBe('one:b two:c three:d');
});

it('due dates stay in order when a week moves', () => {
  const { weeks } = moveWeek('three', 0)(fillDueDates('2028-02-22', 7)(plan));
  expect(weeks.map(({ id, due }) => `${id} ${due}`)).toEqual([
    'three 2028-02-22',
    'one 2028-02-29',
    'two 2028-03-07',
  ]);
});

it('no line of the outcomes is lost, however many there are', () => {
  const text = 'Explain\n\n'.repeat(40);
  expect(outcomesOf(text)).toHaveLength(planLimits.outcomes);
  expect(outcomesOf(text).join('\n')).toBe(text);
});
