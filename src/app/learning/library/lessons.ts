/** The lessons. The list of courses is in this chunk; each lesson is loaded when it is opened. */
import { parseIncidentId } from '../../../lib/incident-name.ts';
import { courses as unsorted, modules, solutions } from 'virtual:lessons';
import { byCourseOrder, type PackedLesson, parseTaskName } from '../../../worker/for-lessons.ts';
import type { Course, LessonModule, Solutions } from '../../../worker/protocol.ts';
import type { library } from '../packs/library.svelte.ts';

/** The courses, by `order` and then by id. */
export const courses = unsorted.toSorted(byCourseOrder) as [Course, ...Course[]];

/** Returns the course that has a lesson. Demos and challenges are in none. */
export const courseOf = (id: string | undefined): Course | undefined =>
  courses.find(({ lessons }) => lessons.some((each) => each.id === id));

/** Returns the lesson after this one, continuing with the next course, or in its pack. */
export function lessonAfter(id: string): Course['lessons'][number] | undefined {
  const all = courses.flatMap(({ lessons }) => lessons);
  return (
    all.find((_, at) => all[at - 1]?.id === id) ??
    (hasLesson(id) ? undefined : packs?.after(id)?.entry)
  );
}

/** Whether a lesson is built in. */
export const hasLesson = (id: string): boolean => modules.has(id);

/** Loads a built-in lesson, a task, an incident, or a pack's lesson. Rejects when there is none, or when it cannot be fetched. */
export const loadLesson = async (id: string): Promise<LessonModule> =>
  (await modules.get(id)?.())?.default ?? (await loadOther(id)).module;

/** Loads a lesson's solutions. Rejects as `loadLesson` does. */
export const loadSolutions = async (id: string): Promise<Solutions> =>
  (await solutions.get(id)?.())?.default ?? (await loadOther(id)).solutions;

async function loadOther(id: string): Promise<Pick<PackedLesson, 'module' | 'solutions'>> {
  if (parseTaskName(id)) return (await import('../practice/library.ts')).loadTask(id);
  if (parseIncidentId(id)) return (await import('../on-call/library.ts')).loadIncident(id);
  return loadFromPack(id);
}

/** Set once a lesson that is not built in has been requested. */
let packs: typeof library | undefined;

async function loadFromPack(id: string): Promise<PackedLesson> {
  packs = (await import('../packs/library.svelte.ts')).library;
  await packs.load();
  const found = packs.find(id);
  if (found === undefined) throw new Error(`there is no lesson "${id}"`);
  return found;
}
