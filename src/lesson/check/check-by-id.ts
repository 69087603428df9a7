/** Checks anything that a lessons folder can hold: a lesson, a challenge, an exam, a task or a drill. */
import { checkPractice, isPractice } from '../exam/check/check-practice.ts';
import type { ReadFile } from '../read/index.ts';
import { isInBuiltInCourse } from './built-in.ts';
import { checkLesson, type Verdict } from './check.ts';
import type { CheckOptions } from './play.ts';

/** @param courses the ids of the folder's courses, which decide whether a lesson is built in. */
export function checkById(
  read: ReadFile,
  courses: readonly string[],
  id: string,
  options: Omit<CheckOptions, 'isBuiltIn'>,
): Verdict {
  const { seeds, hasMutants } = options;
  return isPractice(id)
    ? checkPractice(read, id, { seeds, isBrief: !hasMutants })
    : checkLesson(read, id, { ...options, isBuiltIn: isInBuiltInCourse(read, courses, id) });
}
