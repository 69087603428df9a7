/** One attempt at a drill. Its outcome follows from what the learner does. */
import type { Outcome } from './cards.ts';

export interface Attempt {
  readonly id: string;
  readonly seed: number;
  /** Whether a check has failed, or a diagnosis was requested. */
  readonly hasMissed: boolean;
  readonly outcome: Outcome | undefined;
}

/** The result of a check, or a press of Diagnose, Show me or Skip. */
export type AttemptEvent = 'passed' | 'failed' | 'hinted' | 'shown' | 'skipped';

/** The first outcome stands: solving a drill after Show me does not change it. */
export function afterEvent(attempt: Attempt, event: AttemptEvent): Attempt {
  if (attempt.outcome !== undefined) return attempt;
  if (event === 'failed' || event === 'hinted') return { ...attempt, hasMissed: true };
  const solved = attempt.hasMissed ? 'corrected' : 'right';
  return { ...attempt, outcome: event === 'passed' ? solved : event };
}
