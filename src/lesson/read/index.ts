/** Parses lessons and courses from their files, and reports problems with file and line. */
export { namesIn, withNames } from './names.ts';
export {
  suggestName,
  type SourceLocation,
  type Problem,
  formatProblem,
  Problems,
} from './problems.ts';
export type { PlacedAction, Proofs, Reject } from './proofs.ts';
export { readCourse } from './read-course.ts';
export { type LessonSource, type ParseResult, readLesson } from './read-lesson.ts';
export type { ReadFile } from './text.ts';
