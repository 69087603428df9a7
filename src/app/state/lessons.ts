/** The lessons of the page: the list comes with it, each lesson when it is opened. */
import type { Course, LessonModule, Solutions } from '../../worker/protocol.ts';

const files = import.meta.glob<Course>('../../../lessons/courses/*.yaml', {
  eager: true,
  import: 'default',
});
const modules = import.meta.glob<LessonModule>(
  ['../../../lessons/*/lesson.yaml', '../../../lessons/broken/*.yaml', '!**/shared.yaml'],
  { import: 'default' },
);
const solutions = import.meta.glob<Solutions>(
  ['../../../lessons/*/lesson.yaml', '../../../lessons/broken/*.yaml', '!**/shared.yaml'],
  { query: '?solutions', import: 'default' },
);

/** In the order of their files' names. */
export const courses = Object.values(files) as [Course, ...Course[]];

/** The one that has a lesson; demos and broken clusters have no place in any. */
export const courseOf = (id: string | undefined): Course | undefined =>
  courses.find(({ lessons }) => lessons.some((each) => each.id === id));

/** What comes after a lesson: behind the last of a course, the first of the next. */
export function lessonAfter(id: string): Course['lessons'][number] | undefined {
  const all = courses.flatMap(({ lessons }) => lessons);
  return all.find((_, at) => all[at - 1]?.id === id);
}

export const hasLesson = (id: string): boolean => loaderOf(modules, id) !== undefined;

/** Rejects when there is no such lesson, or when it cannot be fetched. */
export const loadLesson = (id: string): Promise<LessonModule> => loadFrom(modules, id);

/** How its steps can be solved; rejects as `loadLesson` does. */
export const loadSolutions = (id: string): Promise<Solutions> => loadFrom(solutions, id);

type Loaders<Part> = Readonly<Record<string, () => Promise<Part>>>;

const loaderOf = <Part>(parts: Loaders<Part>, id: string): (() => Promise<Part>) | undefined =>
  parts[`../../lessons/${id}/lesson.yaml`] ?? parts[`../../lessons/broken/${id}.yaml`];

async function loadFrom<Part>(parts: Loaders<Part>, id: string): Promise<Part> {
  const load = loaderOf(parts, id);
  if (load === undefined) throw new Error(`there is no lesson "${id}"`);
  return await load();
}
