/** The values that the page needs for course plans. They load on demand. */
export * from '../lesson/assignment/rewording.ts';
export * from '../lesson/plan/own-plan.ts';
export * from '../lesson/plan/plan.ts';
export { isDay, planLimits, readPlan } from '../lesson/plan/read-plan.ts';
export type { ReadSubmission, SubmittedWork } from '../lesson/plan/read-submission.ts';
export * from '../lesson/plan/submission.ts';
export * from '../lesson/plan/ready-plan.ts';
