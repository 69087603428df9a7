/** The data of "What if?" that the page receives. */
import type { Run } from '../../lib/picture/lanes.ts';
import type { TrafficBucket } from '../../lib/traffic/visitors.ts';

/** Marks a branch on which the learner is making a change. */
export interface PendingWhatIf {
  /** The branch whose later inputs can be repeated. */
  readonly original: string;
  /** False if the learner only acted in the past, which makes it an offer. */
  readonly isRequested: boolean;
}

export interface ListedInput {
  /** Its position among its branch's entries. */
  readonly index: number;
  readonly at: number;
  /** Empty for a lesson's scripted input, which could reveal a challenge's cause. */
  readonly what: string;
  readonly isScripted: boolean;
  /** Whether it is a command such as `kubectl get`. */
  readonly isReadOnly: boolean;
  /** For a line that a shell has started by the shown time: the hash of its whole text, and its exit status. */
  readonly command?: { readonly hash: number; readonly status: number | undefined };
}

export interface WhatIfInputs {
  /** The earliest time to go back to. In a lesson it is the start of the step. */
  readonly earliest: number;
  /** The current branch's inputs since then. */
  readonly own: readonly ListedInput[];
  /** The original branch's inputs after the fork, while a change is being made. */
  readonly later: readonly ListedInput[];
}

export type RepeatOutcome =
  /** `isSettled` is false if the changed Pods were not ready when the later inputs started. */
  { readonly is: 'done'; readonly isSettled: boolean } | { readonly is: 'cancelled' };

/** A field with two values. An absent value is unset. The empty path means the whole object. */
export interface FieldDifference {
  readonly object: string;
  readonly path: string;
  readonly before: string | undefined;
  readonly after: string | undefined;
}

/** The reason why an input cannot be entered on another branch. */
export type InputObstacle =
  | { readonly is: 'target-gone'; readonly target: string }
  /** The input was typed into a program, such as ssh or an editor, that is not running. */
  | { readonly is: 'program-gone'; readonly program: string }
  | { readonly is: 'forbidden' }
  /** Ctrl-C or Ctrl-D for a command that has already ended. */
  | { readonly is: 'not-needed' };

/** How an input on the second branch differs from the same input on the first. */
export type InputNote =
  | InputObstacle
  | { readonly is: 'failed'; readonly output: string }
  | { readonly is: 'unfinished'; readonly output: string; readonly ms: number }
  | { readonly is: 'succeeded' }
  | { readonly is: 'adapted'; readonly original: string }
  | { readonly is: 'delayed'; readonly ms: number }
  | { readonly is: 'overwrote-file'; readonly path: string }
  | { readonly is: 'overwrote-field'; readonly field: FieldDifference };

export interface ComparedInput extends Omit<ListedInput, 'index' | 'at'> {
  /** Its time on each branch that has it. */
  readonly times: readonly [number | undefined, number | undefined];
  readonly notes: readonly InputNote[];
}

export interface ComparedBranch {
  readonly id: string;
  /** The compared span, which is equally long on both branches. */
  readonly from: number;
  readonly until: number;
  readonly buckets: readonly TrafficBucket[];
  /** All requests of the span. */
  readonly total: TrafficBucket;
  /** The node-hours of the span, in a world with a provider. */
  readonly nodeHours?: number | undefined;
  /** The requests that failed between the fork and the span, while the change was made. */
  readonly failedEarlier: number;
  /** The part of the span that lies beyond the branch's end, and was simulated without inputs. */
  readonly extendedMs: number;
  /** False if the span ends during a rollout, or with Pods that have become unready since the fork. */
  readonly isFinal: boolean;
}

export interface BranchComparison {
  /** If the shared inputs come later on one branch, that is the second. */
  readonly branches: readonly [ComparedBranch, ComparedBranch];
  readonly inputs: readonly ComparedInput[];
  /** The differences between the objects at the ends of the spans. */
  readonly fields: readonly FieldDifference[];
  /** One run for each branch, or none if no Pod has changed. */
  readonly lanes: readonly Run[];
}
