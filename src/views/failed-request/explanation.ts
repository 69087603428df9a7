/** The path and the cause of a visitor's failed request, as the page receives them. */
import type { Guess } from '../../lib/guesses/guess.ts';
import type { VisitorProblem } from '../../lib/traffic/visitors.ts';
import type { Cause, Diagnosis } from '../diagnosis/diagnosis.ts';

export interface RequestStop {
  readonly kind: 'Ingress' | 'Service' | 'Pod' | 'address';
  readonly name: string;
  readonly node?: string | undefined;
  /** The result that its caller got. */
  readonly status?: number | undefined;
  readonly problem?: VisitorProblem | undefined;
}

/** Both fields are absent if nothing proves a cause. */
export interface RequestFinding {
  /** The cause that the calls show, at the last stop. */
  readonly cause?: Cause | undefined;
  /** The fault in the cluster that is behind it. */
  readonly diagnosis?: Diagnosis | undefined;
}

export interface RequestExplanation extends RequestFinding {
  /** From the visitor's target to the place where the request failed. */
  readonly stops: readonly RequestStop[];
  /** The guesses of the stand-ins on this path. The diagnosis may have one more. */
  readonly guesses: readonly Guess[];
}
