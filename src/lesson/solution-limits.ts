/** The simulated time that a solution gets, in "Show me" and while it builds a working cluster. */
import type { LearnerAction, LessonModule } from './course.ts';

export { commandTimeoutMs } from '../session/interruption.ts';

/** The time for an object that an action names to appear, and the margin of every other wait. */
export const marginMs = 60_000;

/** Returns the time for a step's goals after the last action. */
export const goalTimeoutMs = (waits: LessonModule['waits'], step: string): number =>
  (waits?.[step] ?? 0) + marginMs;

/** The pause before a command, as when the solution is checked. */
export const betweenCommandsMs = 1_000;

/** Returns the pause before an action, in which the cluster reacts to the previous one. */
export const pauseBefore = (action: LearnerAction): number =>
  'command' in action || 'visit' in action ? betweenCommandsMs : 0;
