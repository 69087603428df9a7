/** Chooses the equally long spans in which two branches are compared. */
import { type Ms, second } from '../../kernel/index.ts';
import { divergenceTime, firstDifference } from '../playback/branches.ts';
import type { BranchState } from '../playback/timeline.ts';
import { inputsFrom, isListed, setupEndTime } from './branch-inputs.ts';
import { type InputPair, isShared, pairInputs } from './pair-inputs.ts';
import { leadMs, maxTailMs } from './time-limits.ts';

export interface BranchSpan {
  readonly branch: BranchState;
  /** When the branch starts to differ from the other. */
  readonly fork: Ms;
  /** The time of the first input that both branches have, or else the fork. */
  readonly anchor: Ms;
  readonly from: Ms;
  readonly until: Ms;
}

export interface Alignment {
  readonly spans: readonly [BranchSpan, BranchSpan];
  readonly pairs: readonly InputPair[];
}

/** Keeps the last input inside a span that is rounded to the chart's seconds. */
const minTailMs = 3 * second;

const wholeSeconds = (ms: Ms): Ms => Math.floor(ms / second) * second;

/** Aligns two branches on their first shared input. The one on which it comes later is the second. */
export function alignBranches(one: BranchState, other: BranchState): Alignment {
  const first = firstDifference(one.inputs, other.inputs);
  const pairs = pairInputs(
    inputsFrom(one, first).filter(isListed),
    inputsFrom(other, first).filter(isListed),
  );
  const anchor = pairs.find(isShared);
  // A lesson's fault is entered with the next frame, so its time differs a little on each branch.
  if (anchor === undefined || anchor[0].isScripted || anchor[0].at <= anchor[1].at)
    return withSpans(one, other, pairs);
  return withSpans(
    other,
    one,
    pairs.map(([a, b]) => [b, a]),
  );
}

function withSpans(one: BranchState, other: BranchState, pairs: readonly InputPair[]): Alignment {
  const parted = divergenceTime(one, other);
  const measure = (branch: BranchState, side: 0 | 1) => {
    const fork = Math.max(parted, setupEndTime(branch));
    const anchor = pairs.find(isShared)?.[side].at ?? fork;
    const last = pairs.findLast((pair) => pair[side])?.[side]?.at ?? fork;
    return { branch, fork, anchor, inputsMs: last - anchor, tailMs: branch.until - last };
  };
  const [a, b] = [measure(one, 0), measure(other, 1)];
  const before = Math.min(a.anchor - a.fork, b.anchor - b.fork) + leadMs;
  // The span has all inputs of both branches, and ends with the one that was played for less time.
  const tailMs = Math.max(minTailMs, Math.min(a.tailMs, b.tailMs, maxTailMs));
  const after = Math.max(a.inputsMs, b.inputsMs) + tailMs;
  const spanOf = ({ branch, fork, anchor }: typeof a): BranchSpan => ({
    branch,
    fork,
    anchor,
    from: wholeSeconds(anchor - before),
    until: wholeSeconds(anchor - before) + wholeSeconds(before + after),
  });
  return { spans: [spanOf(a), spanOf(b)], pairs };
}
