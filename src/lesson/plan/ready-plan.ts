/** The plans in `lessons/plans`, which come with Kubarium. */
import {
  incidentIdOf,
  type IncidentLevel,
  newestIncidentEdition,
} from '../../lib/incident-name.ts';
import type { LessonLanguage } from '../../lib/languages.ts';
import type { Bilingual } from '../course.ts';
import type { CoursePlan, PlanTask } from './plan.ts';

/** The content of `lessons/plans/ID.yaml`. */
export interface ReadyPlan {
  readonly title: Bilingual;
  readonly about: Bilingual;
  readonly weeks: readonly {
    readonly title: Bilingual;
    readonly outcomes?: readonly Bilingual[];
    readonly notes?: Bilingual;
    readonly tasks: readonly ReadyTask[];
  }[];
}

type ReadyTask = { readonly points?: number } & (
  | { readonly demo: string }
  | { readonly lesson: string }
  | { readonly assignment: string }
  | { readonly incident: IncidentLevel }
  | { readonly exam: string }
);

/** Returns a ready plan in one language. Its seeds are examples: each adapted copy gets new ones. */
export function planOfReady(id: string, ready: ReadyPlan, language: LessonLanguage): CoursePlan {
  let count = 0;
  const weeks = ready.weeks.map(({ title, outcomes = [], notes, tasks }, index) => ({
    id: `w${index + 1}`,
    title: title[language],
    outcomes: outcomes.map((outcome) => outcome[language]),
    notes: notes?.[language].trim(),
    tasks: tasks.map((task) => taskOf(task, (count += 1))),
  }));
  const [title, about] = [ready.title[language], ready.about[language].trim()];
  return { id, revision: 0, language, title, about, weeks, retired: [] };
}

function taskOf(task: ReadyTask, number: number): PlanTask {
  const base = { id: `t${number}`, points: task.points ?? 0 };
  if ('demo' in task) return { ...base, kind: 'demo', lesson: task.demo };
  if ('lesson' in task) return { ...base, kind: 'lesson', lesson: task.lesson };
  if ('assignment' in task) return { ...base, kind: 'assignment', lesson: task.assignment };
  if ('exam' in task) return { ...base, kind: 'exam', exam: task.exam, seed: number };
  const name = { seed: `example-${number}`, level: task.incident, edition: newestIncidentEdition };
  return { ...base, kind: 'incident', lesson: incidentIdOf(name) };
}
