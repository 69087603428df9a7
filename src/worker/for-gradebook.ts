/** The values that the page needs for the gradebook. They load on demand. */
export {
  type ClassList,
  classListLimits,
  type ClassListNote,
  type ClassListProblem,
} from '../lesson/gradebook/class-list.ts';
export type * from '../lesson/gradebook/learner.ts';
export { matchLearner, nameInPath } from '../lesson/gradebook/match-learner.ts';
export * from '../lesson/gradebook/table-csv.ts';
export * from '../lesson/gradebook/table-learners.ts';
export * from '../lesson/gradebook/table.ts';
export type { TypedLines } from '../lesson/results/copied-sessions.ts';
export type { HandedInFile, HandedInWork, Refusal } from './sessions/read-handed-in.ts';
export { shortList } from '../lesson/results/mark-notes.ts';
