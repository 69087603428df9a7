/** Compares the branches of a session: where they diverge, and which inputs differ. */
import { type TimelineEntry, inputsOf, isSameEntry } from '../../session/timeline-entry.ts';
import type { Branch, SavedExperiment } from '../protocol.ts';
import { describeInput } from '../../world/inputs/input.ts';
import { isRestore } from '../../session/own-work.ts';

/** One branch: its inputs, and how far it has been played. */
export interface BranchHistory {
  readonly id: string;
  readonly inputs: readonly TimelineEntry[];
  readonly until: number;
  readonly experiment?: (SavedExperiment & { readonly original: string }) | undefined;
}

/** The maximum number of inputs listed for a branch. */
const maxListedInputs = 8;

/** Returns views of the branches relative to the shown one, which comes first; the rest by age. */
export function branchViews(branches: Iterable<BranchHistory>, shown: BranchHistory): Branch[] {
  const others = [...branches].filter((branch) => branch !== shown);
  const views = others.map((branch) => viewOf(branch, shown));
  // The shown branch is compared with the one that it diverged from last.
  const divergence = others
    .map((other) => ({ other, at: divergenceTime(shown, other) }))
    .reduce<{ other: BranchHistory | undefined; at: number }>(
      (latest, each) => (each.at >= latest.at ? each : latest),
      { other: undefined, at: 0 },
    );
  return [viewOf(shown, divergence.other), ...views];
}

/** Idle time at the end of a branch, in simulated ms, that is too short to keep the branch for. */
const shortWait = 60_000;

/** Whether a branch is a prefix of another, ignoring a short idle time at its end. */
export function isPrefixOf(branch: BranchHistory, other: BranchHistory): boolean {
  const isWhole = firstDifference(branch.inputs, other.inputs) === branch.inputs.length;
  return isWhole && branch.until - shortWait <= divergenceTime(branch, other);
}

/** Returns the time at which two branches diverge, or the earlier end if their inputs are equal. */
export function divergenceTime(one: BranchHistory, other: BranchHistory): number {
  const first = firstDifference(one.inputs, other.inputs);
  const next = [one.inputs[first], other.inputs[first]].flatMap((timed) => timed?.at ?? []);
  return next.length === 0 ? Math.min(one.until, other.until) : Math.min(...next);
}

function viewOf(branch: BranchHistory, from: BranchHistory | undefined): Branch {
  const { id, until, inputs, experiment } = branch;
  const first = from === undefined ? 0 : firstDifference(inputs, from.inputs);
  return {
    id,
    until,
    ...(experiment?.isChanged === false && { name: experiment.name }),
    ...(from?.experiment?.original === id && { isOwn: true }),
    forkedAt: from === undefined ? 0 : divergenceTime(branch, from),
    done: describeInputs(inputs, first),
    ...withoutOf(from?.inputs ?? [], first),
  };
}

function describeInputs(inputs: readonly TimelineEntry[], first: number): Branch['done'] {
  const start = Math.max(first, inputs.findLastIndex(isRestore));
  return inputsOf(inputs.slice(start, start + 4 * maxListedInputs))
    .map(({ at, input }) => ({ at, what: describeInput(input) }))
    .filter(({ what }) => what !== '')
    .slice(0, maxListedInputs);
}

function withoutOf(inputs: readonly TimelineEntry[], first: number): { without?: string } {
  const what = describeInputs(inputs, first)[0]?.what;
  return what === undefined ? {} : { without: what };
}

/** Returns the number of entries with which both lists start. */
export function firstDifference(
  one: readonly TimelineEntry[],
  other: readonly TimelineEntry[],
): number {
  const most = Math.min(one.length, other.length);
  let first = 0;
  while (first < most && isSameEntry(one[first] as TimelineEntry, other[first])) first += 1;
  return first;
}
