/** Creates plans, weeks and tasks, with random ids and seeds. */
import {
  incidentIdOf,
  type IncidentLevel,
  newestIncidentEdition,
  parseIncidentId,
} from '../../../lib/incident-name.ts';
import type { LessonLanguage } from '../../../lib/languages.ts';
import { drawTasks } from '../../../worker/for-lessons.ts';
import {
  type CoursePlan,
  type ExamTask,
  type OwnPlan,
  type PlanTask,
  type PlanWeek,
  usedSources,
} from '../../../worker/for-plans.ts';
import { examEntries } from '../../learning/practice/library.ts';
import { taskEntries } from '../../learning/practice/task-entries.ts';

export const newId = (length = 6): string =>
  Array.from(crypto.getRandomValues(new Uint8Array(length)), (byte) =>
    (byte % 36).toString(36),
  ).join('');

const newSeed = (): number => 100_000 + Math.floor(Math.random() * 900_000);

/** Returns the lesson id of an incident with a new seed. */
export const newIncident = (level: IncidentLevel): string =>
  incidentIdOf({ seed: String(newSeed()), level, edition: newestIncidentEdition });

/** Returns a new seed for an exam, and for a practice set also its tasks. */
export function newDraw(exam: string): Pick<ExamTask, 'seed' | 'tasks'> {
  const seed = newSeed();
  const entry = examEntries.find(({ id }) => id === exam);
  if (entry?.draw === undefined) return { seed };
  const bank = taskEntries.filter(({ id }) => entry.taskIds.includes(id));
  return { seed, tasks: drawTasks(entry, bank, seed).map(({ id }) => id) };
}

export const newWeek = (): PlanWeek => ({ id: newId(), title: '', outcomes: [], tasks: [] });

export const emptyPlan = (language: LessonLanguage): OwnPlan =>
  adaptedCopy({
    id: '',
    revision: 0,
    language,
    title: '',
    about: '',
    weeks: [newWeek()],
    retired: [],
  });

/** Returns a copy for another class. It has a new id and new seeds, and no earlier tasks. */
export function adaptedCopy(original: CoursePlan, sources: OwnPlan['sources'] = {}): OwnPlan {
  const weeks = original.weeks.map((week) => ({ ...week, tasks: week.tasks.map(copyTask) }));
  const plan = { ...original, id: newId(12), revision: 0, weeks, retired: [] };
  return { plan, sources: usedSources(plan, sources), changedAt: Date.now() };
}

function copyTask(task: PlanTask): PlanTask {
  if (task.kind === 'exam') return { ...task, ...newDraw(task.exam) };
  const { earlier: _, ...current } = task;
  const incident = parseIncidentId(task.lesson);
  return incident ? { ...current, lesson: newIncident(incident.level) } : current;
}
