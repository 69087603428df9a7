/**
 * House rules are this project's quotas and style. A lesson that breaks one can still be played and
 * marked, so they fail only what is built in. An author's own work gets warnings.
 */
import type { ReadFile } from '../read/index.ts';
import { builtInLessons } from './built-in.ts';

/** The gates that have only house rules. Other gates report theirs with `Findings.reportBreach`. */
export const houseGates: readonly string[] = ['G7', 'G9', 'G12', 'G15', 'G16', 'G20'];

/**
 * Whether something is an author's own. Challenges, tasks and exams are in no course: they are built
 * in if their folder has a built-in course. Without `id`, this judges the folder.
 */
export function isOwnWork(read: ReadFile, courses: readonly string[], id?: string): boolean {
  const builtIn = builtInLessons(read, courses, ['lessons', 'demos', 'sandboxes']);
  const isLesson = id !== undefined && read(`${id}/lesson.yaml`) !== undefined;
  return isLesson ? !builtIn.includes(id) : builtIn.length === 0;
}
