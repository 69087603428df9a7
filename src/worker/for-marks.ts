/** The values that the page needs for the details of marks, and for a class's struggles. They load on demand. */
export { describeHelp, englishHelpWords } from '../lesson/results/describe-help.ts';
export { reviewedStepOf } from '../lesson/results/mark-review.ts';
export { marksCsv } from '../lesson/results/marks-csv.ts';
export type { Mark } from '../lesson/results/marks.ts';
export type { CommandError } from '../lesson/struggle/command-errors.ts';
export * from '../lesson/struggle/describe-struggle.ts';
export * from '../lesson/struggle/struggle.ts';
export { struggleCsv } from '../lesson/struggle/struggle-csv.ts';
