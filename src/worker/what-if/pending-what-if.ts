/** Starts, offers, completes and abandons a "What if?" on a session's timeline. */
import type { Ms } from '../../kernel/index.ts';
import { endsInDemonstration } from '../../session/timeline-entry.ts';
import { runInSlices } from '../playback/advance-in-slices.ts';
import { firstDifference } from '../playback/branches.ts';
import type { BranchState, Timeline } from '../playback/timeline.ts';
import {
  inputsFrom,
  isStepBoundary,
  laterInputs,
  listInputs,
  withEffect,
} from './branch-inputs.ts';
import { type RunContext, playableBranch } from './branch-run.ts';
import type { RepeatOutcome, WhatIfInputs } from './comparison.ts';
import { repeatInputs } from './repeat-inputs.ts';
import type { CommandHistory } from '../../trace/command-history.ts';

/** An exam has no branches, and a demonstration's inputs must not become the learner's. */
const isAllowed = ({ lesson, current }: Timeline): boolean =>
  lesson?.kind !== 'task' && !endsInDemonstration(current.inputs);

const originalOf = ({ branches, current }: Timeline): BranchState | undefined =>
  current.whatIf && branches.get(current.whatIf.original);

/** @param commands those that have run on the current branch. */
export function whatIfInputs(timeline: Timeline, commands?: CommandHistory): WhatIfInputs {
  const { current } = timeline;
  const stepStart = current.inputs.findLastIndex(isStepBoundary);
  const original = originalOf(timeline);
  return {
    earliest: current.inputs[stepStart]?.at ?? timeline.playbackAt(0).openAt,
    own: listInputs(inputsFrom(current, stepStart).map((each) => withEffect(each, commands))),
    later: original ? listInputs(laterInputs(original, current).inputs) : [],
  };
}

/** Forks a branch for the change. Returns false if the session allows none. */
export function startWhatIf(timeline: Timeline, before: Ms): boolean {
  if (!isAllowed(timeline)) return false;
  const original = timeline.current;
  const at = Math.max(whatIfInputs(timeline).earliest, Math.min(before, original.until));
  timeline.startBranch(
    original.inputs.filter((entry) => entry.at <= at),
    at,
  );
  timeline.current.book = original.book;
  timeline.current.whatIf = { original: original.id, isRequested: true };
  original.whatIf = undefined;
  return true;
}

/** Offers to repeat the later inputs of a branch that an input in its past has just left. */
export function offerWhatIf(timeline: Timeline, left: BranchState): void {
  const { current, branches } = timeline;
  if (current === left || !branches.has(left.id) || !isAllowed(timeline)) return;
  if (laterInputs(left, current).inputs.some(({ what, isReadOnly }) => what !== '' && !isReadOnly))
    current.whatIf ??= { original: left.id, isRequested: false };
}

/** Dismisses an offer, or returns to the original branch. Returns whether the branch has changed. */
export function abandonWhatIf(timeline: Timeline): boolean {
  const { current } = timeline;
  const original = current.whatIf?.isRequested ? originalOf(timeline) : undefined;
  current.whatIf = undefined;
  if (original === undefined) return false;
  timeline.switchTo(original);
  if (firstDifference(current.inputs, original.inputs) === current.inputs.length)
    timeline.branches.delete(current.id);
  return true;
}

/** Appends the later inputs to the current branch. Only the outcome `done` changes the session. */
export async function completeWhatIf(
  leftOut: readonly number[],
  context: RunContext,
): Promise<RepeatOutcome> {
  const { timeline, checkpoints } = context;
  const { current } = timeline;
  const saved = originalOf(timeline);
  const original = saved && (await playableBranch(saved, context));
  const repeated =
    original && (await runInSlices(repeatInputs(original, leftOut, context), context));
  if (repeated === undefined || !context.isWanted()) return { is: 'cancelled' };
  const { inputs, until } = repeated.run.timeline.current;
  current.inputs.push(...inputs.slice(current.inputs.length));
  current.until = until;
  current.whatIf = undefined;
  checkpoints.keep(repeated.run.engine);
  return { is: 'done', isSettled: repeated.isSettled };
}
