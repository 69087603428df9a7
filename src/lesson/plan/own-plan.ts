/** A plan as its teacher keeps it, and the rules that protect the class's work when it changes. */
import { fnv1a } from '../../kernel/fnv.ts';
import { isObject } from '../../lib/json.ts';
import { mergePacks } from '../merge-packs.ts';
import type { LessonPack } from '../pack.ts';
import { type CoursePlan, isWorkOfTask, lessonsOfTask, type PlanTask, tasksOf } from './plan.ts';
import { readPlan } from './read-plan.ts';

export interface OwnPlan {
  /** With notes and the latest changes. Its revision is the last one given out, or 0. */
  readonly plan: CoursePlan;
  /** The files of each lesson that is not built in, by its id. They have no assignment's solution. */
  readonly sources: Readonly<Record<string, LessonPack['files']>>;
  readonly given?: GivenRevision | undefined;
  /** Real ms since 1970. */
  readonly changedAt: number;
}

/** The revision that was last given to the class. */
export interface GivenRevision {
  /** A hash of the learners' pack. */
  readonly hash: number;
  /** With the retired ones. */
  readonly tasks: readonly PlanTask[];
}

/**
 * Returns the plan after an edit. A task that the class has is retired if the edit removes it, and
 * keeps its earlier version if the edit replaces its lesson.
 * @param earlierIdsOf returns the ids that an assignment had before, which a removed task may have.
 */
export function withEdit(
  own: OwnPlan,
  edited: CoursePlan,
  earlierIdsOf: (lesson: string) => readonly string[] = () => [],
): OwnPlan {
  const given = own.given?.tasks ?? [];
  const ids = new Set(tasksOf(edited).map(({ id }) => id));
  const removed = given.filter(({ id }) => !ids.has(id));
  const keepWork = (task: PlanTask): PlanTask => {
    let before = given.find(({ id }) => id === task.id);
    if (before === undefined) {
      // A removed task that is added again is the same task.
      const earlier = lessonsOfTask(task).flatMap((lesson) => earlierIdsOf(lesson));
      const index = removed.findIndex(
        (each) =>
          haveSameWork(each, task) || earlier.some((lesson) => isWorkOfTask(each, { lesson })),
      );
      if (index >= 0) [before] = removed.splice(index, 1);
    }
    if (before === undefined) return task;
    if (task.kind === 'exam') return { ...task, id: before.id };
    const versions = new Set([...lessonsOfTask(before), ...lessonsOfTask(task)]);
    versions.delete(task.lesson);
    const earlier = versions.size > 0 ? [...versions] : undefined;
    return { ...task, id: before.id, earlier };
  };
  const weeks = edited.weeks.map((week) => ({ ...week, tasks: week.tasks.map(keepWork) }));
  const retired = removed.filter(({ kind }) => kind !== 'demo');
  return { ...own, plan: { ...edited, weeks, retired } };
}

/** Whether one piece of work would count for both tasks. */
export const haveSameWork = (a: PlanTask, b: PlanTask): boolean =>
  b.kind === 'exam'
    ? isWorkOfTask(a, { lesson: b.exam, seed: b.seed })
    : lessonsOfTask(b).some((lesson) => isWorkOfTask(a, { lesson }));

/** Returns the pack for learners, which has no notes. */
export function learnersPackOf({ plan, sources }: OwnPlan): LessonPack {
  const weeks = plan.weeks.map(({ notes: _, ...week }) => ({
    ...week,
    outcomes: week.outcomes.map((outcome) => outcome.trim()).filter((outcome) => outcome !== ''),
  }));
  return packOf({ ...plan, weeks }, sources);
}

/** Returns the teacher's own file: a pack with the notes, and with what the class has. */
export const teachersPackOf = ({ plan, sources, given, changedAt }: OwnPlan): LessonPack => ({
  ...packOf(plan, sources),
  teacher: { given, changedAt },
});

function packOf(plan: CoursePlan, sources: OwnPlan['sources']): LessonPack {
  return { ...packOfSources(usedSources(plan, sources)), version: 3, plan };
}

/** Returns a pack with some of a plan's lessons, and without the plan. */
export const packOfSources = (sources: OwnPlan['sources']): LessonPack => ({
  format: 'kubarium-lessons',
  version: 2,
  lessons: Object.keys(sources),
  files: mergePacks(Object.values(sources)),
});

/** Returns the sources that a plan's tasks need, in their order. */
export function usedSources(plan: CoursePlan, sources: OwnPlan['sources']): OwnPlan['sources'] {
  const ids = [...tasksOf(plan), ...plan.retired].flatMap(lessonsOfTask);
  return Object.fromEntries(ids.flatMap((id) => (sources[id] ? [[id, sources[id]]] : [])));
}

/** Ignores the revision, and the order of fields. */
function hashOf(own: OwnPlan): number {
  const pack = learnersPackOf({ ...own, plan: { ...own.plan, revision: 0 } });
  const sorted = (_: string, value: unknown): unknown =>
    isObject(value)
      ? Object.fromEntries(Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1)))
      : value;
  return fnv1a(JSON.stringify(pack, sorted));
}

/** Whether learners would get something else than they were last given. */
export const hasNewChanges = (own: OwnPlan): boolean => own.given?.hash !== hashOf(own);

/** Returns the plan as it is given out. Only a changed one gets the next revision. */
export function givenOut(own: OwnPlan): OwnPlan {
  if (!hasNewChanges(own)) return own;
  return asGiven({ ...own, plan: { ...own.plan, revision: own.plan.revision + 1 } });
}

/** Records that the class has the plan as it is. */
export const asGiven = (own: OwnPlan): OwnPlan => ({
  ...own,
  given: { hash: hashOf(own), tasks: [...tasksOf(own.plan), ...own.plan.retired] },
});

/**
 * Combines two copies of one plan, as from two computers. The texts and weeks are those of `kept`.
 * The tasks that either has given out stay.
 */
export function mergeCopies(kept: OwnPlan, other: OwnPlan): OwnPlan {
  const [older, newer] = other.plan.revision > kept.plan.revision ? [kept, other] : [other, kept];
  const tasks = new Map<string, PlanTask>();
  for (const task of [older, newer].flatMap(({ given }) => given?.tasks ?? [])) {
    const before = tasks.get(task.id);
    if (before === undefined || task.kind === 'exam') tasks.set(task.id, task);
    else {
      const versions = new Set([...lessonsOfTask(before), ...lessonsOfTask(task)]);
      versions.delete(task.lesson);
      tasks.set(task.id, { ...task, earlier: versions.size > 0 ? [...versions] : undefined });
    }
  }
  const given = newer.given && { hash: newer.given.hash, tasks: [...tasks.values()] };
  const sources = { ...other.sources, ...kept.sources };
  return withEdit({ ...kept, sources, given }, { ...kept.plan, revision: newer.plan.revision });
}

/** Returns undefined if the JSON is damaged. */
export function readOwnPlan(json: unknown): OwnPlan | undefined {
  if (!isObject(json)) return undefined;
  const { sources, given, changedAt } = json;
  const plan = readPlan(json['plan']);
  if ('problem' in plan || !isSources(sources) || typeof changedAt !== 'number') return undefined;
  if (given === undefined) return { plan, sources, changedAt };
  if (!isObject(given) || typeof given['hash'] !== 'number') return undefined;
  const checked = readPlan({ ...plan, weeks: [], retired: given['tasks'] });
  if ('problem' in checked) return undefined;
  return { plan, sources, given: { hash: given['hash'], tasks: checked.retired }, changedAt };
}

const isSources = (json: unknown): json is OwnPlan['sources'] =>
  isObject(json) &&
  Object.values(json).every(
    (files) => isObject(files) && Object.values(files).every((text) => typeof text === 'string'),
  );
