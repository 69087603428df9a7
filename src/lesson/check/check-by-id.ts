/** Checks anything that a lessons folder can hold: a lesson, a challenge, an incident, an exam, a task or a drill. */
import { checkPractice, isPractice } from '../exam/check/check-practice.ts';
import { checkIncident } from '../incident/check-incident.ts';
import { isIncident } from '../incident/selection.ts';
import type { ReadFile } from '../read/index.ts';
import { builtInLessons } from './built-in.ts';
import { checkLesson, type Verdict } from './check.ts';
import { isOwnWork } from './house-rules.ts';
import type { CheckOptions } from './play.ts';
import { checkTerminalComments } from './terminal-comments.ts';

/** @param courses the ids of the folder's courses, which decide whether a lesson is built in. */
export function checkById(
  read: ReadFile,
  courses: readonly string[],
  id: string,
  options: Omit<CheckOptions, 'isBuiltIn' | 'isOwn'>,
): Verdict {
  if (isIncident(id) && read(`${id}/lesson.yaml`) === undefined)
    return checkIncident(read, id, !options.hasMutants);
  const { seeds, hasMutants } = options;
  const builtIn = builtInLessons(read, courses);
  const isOwn = isOwnWork(read, courses, id);
  const verdict = isPractice(id)
    ? checkPractice(read, id, { seeds, isOwn, isBrief: !hasMutants })
    : checkLesson(read, id, { ...options, isOwn, isBuiltIn: builtIn.includes(id) });
  const list = isOwn ? 'warnings' : 'problems';
  const breaches = [...(verdict[list] ?? []), ...checkTerminalComments(read, id)];
  return breaches.length > 0 ? { ...verdict, [list]: breaches } : verdict;
}
