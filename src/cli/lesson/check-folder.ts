/** The checks that `lesson check` runs only when it is asked for a whole folder. */
import { readArticles } from '../../lesson/read/articles.ts';
import { readCourse } from '../../lesson/read/index.ts';
import type { Finding } from '../../lesson/check/findings.ts';
import { LessonFolder } from './folder.ts';
import { lockProblem } from '../../lesson/check/gates/translation.ts';

/** Returns the problems of a folder's courses and articles, and the translation locks that are out of date. */
export function checkFolder(root: string): readonly Finding[] {
  const folder = new LessonFolder(root);
  const { read } = folder;
  // Problems inside a course's lessons are reported with those lessons.
  const courseProblems = folder
    .ids('courses')
    .flatMap((id) => readCourse(read, id).problems)
    .filter(({ file }) => file.startsWith('courses/'));
  // Not for a single lesson: its author would have to accept every corrected word.
  const lockProblems = folder.ids('lessons').flatMap((id) => lockProblem(read, id) ?? []);
  return [
    ...folder.duplicates(({ kind }) => kind === 'courses'),
    ...courseProblems,
    ...readArticles(read).problems,
    ...lockProblems.map((problem) => ({ ...problem, gate: 'G7' as const })),
  ];
}
