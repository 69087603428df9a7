import { entries } from 'virtual:lessons/list';
import { describe, expect, it } from 'vitest';
import { parseIncidentId } from '../../../lib/incident-name.ts';
import { lessonLanguages } from '../../../lib/languages.ts';
import {
  givenOut,
  learnersPackOf,
  type PlanTask,
  readPlan,
  tasksOf,
} from '../../../worker/for-plans.ts';
import { maxLinkLength } from '../../learning/packs/pack-link.ts';
import { examEntries } from '../../learning/practice/library.ts';
import { packText } from '../../session/share.ts';
import { fillDueDates, placeTask } from './edits.ts';
import { adaptedCopy } from './new-plan.ts';
import { latePrerequisites } from './prerequisites.ts';
import { readyPlans } from './ready-plans.ts';

const entryOf = (lesson: string) => entries.find(({ id }) => id === lesson);
/** With its solution and both languages, it is longer than one from the form. */
const assignment = import.meta.glob<string>(
  '../../../../lessons/assignments/graded-web-service/*.{yaml,md}',
  {
    query: '?raw',
    import: 'default',
    eager: true,
  },
);
const plans = lessonLanguages.flatMap(readyPlans);
const seedOf = (task: PlanTask): string => (task.kind === 'exam' ? `${task.seed}` : task.lesson);

it('there is a term and a workshop', () => {
  expect(readyPlans('en').map(({ id }) => id)).toEqual(['term', 'workshop']);
});

describe.each(plans)('$id in $language', (plan) => {
  const tasks = tasksOf(plan);

  it('is a valid plan with outcomes and notes in every week', () => {
    expect(readPlan(adaptedCopy(plan).plan)).not.toHaveProperty('problem');
    expect(plan.weeks.filter(({ outcomes, notes }) => !notes || outcomes.length === 0)).toEqual([]);
  });

  it('names only existing tasks, each once and as what it is', () => {
    for (const task of tasks) {
      if (task.kind === 'exam') expect(examEntries.map(({ id }) => id)).toContain(task.exam);
      if (task.kind === 'incident') expect(parseIncidentId(task.lesson)).toBeDefined();
    }
    const listed = tasks.flatMap((task) =>
      task.kind === 'exam' || task.kind === 'incident' ? [] : task,
    );
    expect(
      listed.map(({ lesson }) => [lesson, entryOf(lesson)?.kind.replace('challenge', 'lesson')]),
    ).toEqual(listed.map(({ lesson, kind }) => [lesson, kind]));
    expect(new Set(listed.map(seedOf)).size).toBe(listed.length);
  });

  it('fits into a link together with an assignment of the teacher', () => {
    const own = adaptedCopy(fillDueDates('2030-02-22', 7)(plan));
    const task: PlanTask = { id: 'mine', kind: 'assignment', lesson: 'mine', points: 20 };
    const changed = {
      ...own,
      plan: placeTask(task, 'w1')(own.plan),
      sources: { mine: assignment },
    };
    const pack = learnersPackOf(givenOut(changed));
    expect(Object.keys(pack.files)).toHaveLength(3);
    expect(packText(JSON.stringify(pack)).length).toBeLessThan(maxLinkLength - 200);
  });

  it('has no lesson before its prerequisite', () => {
    expect([...latePrerequisites(plan, entryOf).values()].flat()).toEqual([]);
  });
});

it('a lesson that is moved before its prerequisite is found', () => {
  const [term] = plans;
  const backwards = term && { ...term, weeks: term.weeks.toReversed() };
  expect(
    backwards && [...latePrerequisites(backwards, entryOf).values()].flat().length,
  ).toBeGreaterThan(0);
});

it('an adapted copy has a new id and new seeds, and nothing of the first class', () => {
  const original = adaptedCopy(plans[0] as (typeof plans)[0]).plan;
  const old: PlanTask = { id: 'old', kind: 'assignment', lesson: 'mine', points: 1 };
  const { plan, sources } = adaptedCopy({ ...original, revision: 4, retired: [old] }, { mine: {} });
  expect(plan.id).not.toBe(original.id);
  expect([plan.revision, plan.retired, sources]).toEqual([0, [], {}]);
  for (const kind of ['incident', 'exam']) {
    const seeds = [original, plan].map((each) =>
      tasksOf(each)
        .filter((task) => task.kind === kind)
        .map(seedOf),
    );
    expect(seeds[0]).not.toEqual(seeds[1]);
  }
});
