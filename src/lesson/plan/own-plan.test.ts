import { describe, expect, it } from 'vitest';
import { mergePacks } from '../merge-packs.ts';
import {
  givenOut,
  hasNewChanges,
  learnersPackOf,
  mergeCopies,
  type OwnPlan,
  readOwnPlan,
  teachersPackOf,
  withEdit,
} from './own-plan.ts';
import { isWorkOfTask, type LessonTask, type PlanTask, tasksOf } from './plan.ts';
import { readPlan } from './read-plan.ts';

const pod: LessonTask = { id: 'a', kind: 'lesson', lesson: 'your-first-pod', points: 1 };
const homework: LessonTask = { id: 'b', kind: 'assignment', lesson: 'v1', points: 20 };
const set: PlanTask = { id: 'c', kind: 'exam', exam: 'cka-practice-30', seed: 7, points: 10 };
const week = { id: 'w', title: 'Pods', outcomes: ['Run a Pod', ' '], notes: 'SECRET' };
const draft: OwnPlan = {
  plan: {
    ...{ id: 'plan', revision: 0, language: 'en', title: 'Term', about: '', retired: [] },
    weeks: [{ ...week, tasks: [pod, homework, set] }],
  },
  sources: Object.fromEntries(['v1', 'v2', 'v3'].map((id) => [id, { [`${id}/lesson.yaml`]: id }])),
  changedAt: 1,
};
const given = givenOut(draft);

const withTasks = (own: OwnPlan, ...tasks: PlanTask[]): OwnPlan =>
  withEdit(own, { ...own.plan, weeks: [{ ...week, tasks }] });
const throughJson = (value: unknown): unknown => JSON.parse(JSON.stringify(value));

describe('giving a plan out', () => {
  it('raises the revision only if learners get something else', () => {
    expect([given, givenOut(given)].map(({ plan }) => plan.revision)).toEqual([1, 1]);
    const renamed = withEdit(given, { ...given.plan, title: 'Spring' });
    expect([hasNewChanges(renamed), renamed.plan.revision]).toEqual([true, 1]);
    expect(givenOut(renamed).plan.revision).toBe(2);
    expect(hasNewChanges(withEdit(renamed, given.plan))).toBe(false);
  });

  it('counts a changed file of a lesson as a change, but not a note or a reload', () => {
    const weeks = given.plan.weeks.map((each) => ({ ...each, notes: 'Other' }));
    expect(hasNewChanges(withEdit(given, { ...given.plan, weeks }))).toBe(false);
    expect(hasNewChanges(readOwnPlan(throughJson(given)) as OwnPlan)).toBe(false);
    expect(hasNewChanges({ ...given, sources: { v1: { 'v1/lesson.yaml': 'new' } } })).toBe(true);
  });

  it("keeps the notes in the teacher's file only", () => {
    expect(JSON.stringify(learnersPackOf(given))).not.toContain('SECRET');
    expect(learnersPackOf(given).plan?.weeks[0]?.outcomes).toEqual(['Run a Pod']);
    expect(JSON.stringify(teachersPackOf(given))).toContain('SECRET');
  });
});

describe('a change during the term', () => {
  it('retires a removed task only if the class has it', () => {
    expect(withTasks(draft, pod).plan.retired).toEqual([]);
    const second = givenOut(withTasks(given, pod));
    const third = givenOut(withTasks(second, { ...pod, points: 2 }));
    expect(third.plan.retired).toEqual([homework, set]);
    expect(learnersPackOf(third).lessons).toEqual(['v1']);
  });

  it('gives a task that is added again its old id', () => {
    const { plan } = withTasks(givenOut(withTasks(given, pod)), { ...homework, id: 'new' }, pod);
    expect(tasksOf(plan).map(({ id }) => id)).toEqual(['b', 'a']);
    expect(plan.retired).toEqual([set]);
  });

  it('keeps each version of an assignment that the class had, with its files', () => {
    const replace = (own: OwnPlan, lesson: string): OwnPlan =>
      withTasks(own, { ...homework, lesson });
    const second = replace(given, 'v2');
    expect(learnersPackOf(replace(second, 'v3')).lessons).toEqual(['v1', 'v3']);
    const third = replace(givenOut(second), 'v3');
    expect(learnersPackOf(third).lessons).toEqual(['v1', 'v2', 'v3']);
    expect(isWorkOfTask(tasksOf(third.plan)[0] as PlanTask, { lesson: 'v1' })).toBe(true);
  });

  it('keeps the tasks that another computer gave out, and passes its revision', () => {
    const extra: PlanTask = { ...pod, id: 'd', lesson: 'cut-off' };
    const other = givenOut(withTasks(given, pod, { ...homework, lesson: 'v2' }, set, extra));
    const { plan } = givenOut(mergeCopies(given, other));
    expect(plan).toMatchObject({ revision: 3, retired: [extra] });
    expect(tasksOf(plan)[1]).toMatchObject({ lesson: 'v1', earlier: ['v2'] });
  });
});

it.each([
  [{ id: 'constructor' }, '"plan.id" must be an id'],
  [{ revision: 1.5 }, '"plan.revision" must be a whole number'],
  [{ language: 'fr' }, 'one of en, zh'],
  [{ title: 'x'.repeat(201) }, 'at most 200 characters'],
  [{ weeks: [{ ...week, due: '2027-02-29', tasks: [] }] }, '"plan.weeks[0].due" must be a date'],
  [{ retired: [{ ...pod, id: 'z', points: -1 }] }, '"plan.retired[0].points"'],
  [{ retired: [{ ...pod, id: 'z', kind: 'quiz' }] }, '"plan.retired[0].kind"'],
  [{ retired: [{ ...pod, id: 'z', lesson: '../x' }] }, '"plan.retired[0].lesson"'],
  [{ retired: [pod] }, 'two tasks of the plan have the id "a"'],
])('a plan with %j is refused', (change, cause) => {
  expect(readPlan({ ...draft.plan, ...change })).toEqual({
    problem: expect.stringContaining(cause),
  });
});

it('merged packs keep a lesson that another one requires, and all frozen editions', () => {
  const first = { 'a/lesson.yaml': 'A', 'released/index.txt': '1 a\n' };
  const second = { 'a/lesson.yaml': '', 'b/lesson.yaml': 'B', 'released/index.txt': '2 b\n' };
  expect(mergePacks([first, second])).toEqual({
    'a/lesson.yaml': 'A',
    'b/lesson.yaml': 'B',
    'released/index.txt': '1 a\n2 b\n',
  });
});

it('counts the work on a removed assignment that is edited and added again', () => {
  const removed = givenOut(withTasks(given, pod));
  const weeks = [{ ...week, tasks: [pod, { ...homework, id: 'new', lesson: 'v2' }] }];
  const { plan } = withEdit(removed, { ...removed.plan, weeks }, (id) =>
    id === 'v2' ? ['v1'] : [],
  );
  expect(tasksOf(plan)[1]).toMatchObject({ id: 'b', lesson: 'v2', earlier: ['v1'] });
  expect(plan.retired).toEqual([set]);
});
