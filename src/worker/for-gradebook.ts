/** The values that the page needs for the gradebook. They load on demand. */
export {
  classListLimits,
  type ClassListNote,
  type ClassListProblem,
} from '../lesson/gradebook/class-list.ts';
export type { ClassListTasks } from './spreadsheet/class-list.worker.ts';
export type { ClassListOutcome } from './spreadsheet/read-class-list.ts';
export type * from '../lesson/gradebook/learner.ts';
export { matchLearner, nameInPath } from '../lesson/gradebook/match-learner.ts';
export * from '../lesson/gradebook/table-csv.ts';
export * from '../lesson/gradebook/table-learners.ts';
export * from '../lesson/gradebook/table.ts';
export * from '../lesson/gradebook/work-problem.ts';
export * from '../lesson/gradebook/hand-in.ts';
export * from '../lesson/gradebook/work-entries.ts';
export { localDayOf } from './sessions/local-day.ts';
export { shortList } from '../lesson/results/mark-notes.ts';
