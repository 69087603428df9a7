/** Checks anything that a lessons folder can hold: a lesson, a challenge, an incident, an exam, a task or a drill. */
import { checkPractice, isPractice } from '../exam/check/check-practice.ts';
import { checkIncident } from '../incident/check-incident.ts';
import { isIncident } from '../incident/selection.ts';
import type { ReadFile } from '../read/index.ts';
import { builtInLessons } from './built-in.ts';
import { checkLesson, type Verdict } from './check.ts';
import { splitWarnings } from './gates/habits.ts';
import type { CheckOptions } from './play.ts';
import { checkTerminalComments } from './terminal-comments.ts';

/** @param courses the ids of the folder's courses, which decide whether a lesson is built in. */
export function checkById(
  read: ReadFile,
  courses: readonly string[],
  id: string,
  options: Omit<CheckOptions, 'isBuiltIn'>,
): Verdict {
  if (isIncident(id) && read(`${id}/lesson.yaml`) === undefined)
    return checkIncident(read, id, !options.hasMutants);
  const { seeds, hasMutants } = options;
  const builtIn = builtInLessons(read, courses);
  const verdict = isPractice(id)
    ? checkPractice(read, id, { seeds, isBrief: !hasMutants })
    : checkLesson(read, id, { ...options, isBuiltIn: builtIn.includes(id) });
  // Challenges and tasks are in no course. They are built in if their folder has a built-in one.
  const isLesson = !isPractice(id) && read(`${id}/lesson.yaml`) !== undefined;
  const isBuiltIn = isLesson ? builtIn.includes(id) : builtIn.length > 0;
  const { problems, warnings = [] } = splitWarnings(verdict.problems, isBuiltIn);
  const advice = [...warnings, ...checkTerminalComments(read, id)];
  return isBuiltIn
    ? { ...verdict, problems: [...problems, ...advice] }
    : { ...verdict, problems, ...(advice.length > 0 && { warnings: advice }) };
}
