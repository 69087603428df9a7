/** The entries of a branch: inputs to its world and moves in its lesson, each with its time. */
import { type Ms, timeResolution, roundTime } from '../kernel/index.ts';
import type { TimedInput } from '../world/inputs/input.ts';
import type { TimedMove } from './session-file.ts';

export type TimelineEntry = TimedInput | TimedMove;

export const isMove = (entry: TimelineEntry): entry is TimedMove => 'move' in entry;

export const inputsOf = (all: readonly TimelineEntry[]): TimedInput[] =>
  all.filter((entry): entry is TimedInput => !isMove(entry));

export const movesOf = (all: readonly TimelineEntry[]): TimedMove[] => all.filter(isMove);

/** Merges inputs and moves by time. At equal times, inputs come first. */
export function mergeEntries(
  inputs: readonly TimedInput[],
  moves: readonly TimedMove[] = [],
): TimelineEntry[] {
  const all: TimelineEntry[] = [...inputs, ...moves];
  return all.sort((a, b) => a.at - b.at);
}

export const isSameEntry = (a: TimelineEntry, b: TimelineEntry | undefined): boolean =>
  a === b ||
  (b !== undefined &&
    a.at === b.at &&
    JSON.stringify(payloadOf(a)) === JSON.stringify(payloadOf(b)));

const payloadOf = (entry: TimelineEntry): unknown => (isMove(entry) ? entry.move : entry.input);

/** Returns the entries up to the last start of a lesson step at or before `now`. */
export function entriesUntilStep(
  all: readonly TimelineEntry[],
  step: string,
  now: Ms,
): TimelineEntry[] | undefined {
  const begun = all.findLastIndex(
    (entry) =>
      isMove(entry) && entry.at <= now && entry.move.do === 'begin' && entry.move.step === step,
  );
  return begun < 0 ? undefined : all.slice(0, begun + 1);
}

/** Whether the branch ends in a demonstration ("Show me") of a step. */
export const endsInDemonstration = (all: readonly TimelineEntry[]): boolean =>
  movesOf(all).findLast(({ move }) => move.do === 'begin' || move.do === 'show')?.move.do ===
  'show';

/** Returns the times at which the lesson itself changed the cluster, by faults, visitors or step setup. */
export function scriptedTimes(all: readonly TimelineEntry[]): ReadonlySet<Ms> {
  const moments = new Set<Ms>();
  let isSetup = false;
  let visitorsAt: Ms | undefined;
  for (const entry of all) {
    const what = isMove(entry) ? entry.move.do : undefined;
    if (what === 'setup' || what === 'begin') isSetup = what === 'setup';
    const type = isMove(entry) ? undefined : entry.input.type;
    if (type === 'visitors') visitorsAt = entry.at;
    if (what === 'begin' && visitorsAt === entry.at) moments.add(entry.at);
    // Only a setup's faults and visitors come later than its move.
    const isFault = type === 'fault' || type === 'visitors';
    if (what === 'fault' || what === 'setup' || (isSetup && isFault)) moments.add(entry.at);
  }
  return moments;
}

/** Returns the time for a new input: just after the furthest time that any machine has reached. */
export const nextInputTime = (reached: Ms): Ms => roundTime(reached) + timeResolution;
