/** The checks that `lesson check` runs only when it is asked for a whole folder. */
import { readArticles } from '../../lesson/read/articles.ts';
import { readCourse, readLesson } from '../../lesson/read/index.ts';
import type { GateFinding } from '../../lesson/check/findings.ts';
import { checkGuessing } from '../../lesson/check/gates/guessing.ts';
import { lessonSets } from '../../lesson/check/guessing/question-sets.ts';
import { LessonFolder } from './folder.ts';
import { lockProblem } from '../../lesson/check/gates/translation.ts';

/** Returns the problems of a folder's courses, articles, frozen files, translation locks and guessable questions. */
export function checkFolder(root: string): readonly GateFinding[] {
  const folder = new LessonFolder(root);
  const { read } = folder;
  // Problems inside a course's lessons are reported with those lessons.
  const courseProblems = folder
    .ids('courses')
    .flatMap((id) => readCourse(read, id).problems)
    .filter(({ file }) => file.startsWith('courses/'));
  // Not for a single lesson: its author would have to accept every corrected word.
  const lockProblems = folder.ids('lessons').flatMap((id) => lockProblem(read, id) ?? []);
  const lessons = folder.ids('lessons').flatMap((id) => readLesson(read, id).value ?? []);
  const guessingProblems = lessonSets(lessons).flatMap(checkGuessing);
  return [
    ...folder.duplicates(({ kind }) => kind === 'courses'),
    ...folder.frozen.unlisted(),
    ...courseProblems,
    ...readArticles(read).problems,
    ...guessingProblems.map((problem) => ({ ...problem, gate: 'G6' as const })),
    ...lockProblems.map((problem) => ({ ...problem, gate: 'G7' as const })),
  ];
}
