/** What a branch is made of: inputs to its world and moves in its lesson, each at its moment. */
import { type Ms, timeResolution, roundTime } from '../../kernel/index.ts';
import type { TimedInput, TimedMove } from '../protocol.ts';

export type Played = TimedInput | TimedMove;

export const isMove = (played: Played): played is TimedMove => 'move' in played;

export const inputsOf = (all: readonly Played[]): TimedInput[] =>
  all.filter((played): played is TimedInput => !isMove(played));

export const movesOf = (all: readonly Played[]): TimedMove[] => all.filter(isMove);

/** Both in their order; of one moment, the inputs first. */
export function merge(inputs: readonly TimedInput[], moves: readonly TimedMove[] = []): Played[] {
  const all: Played[] = [...inputs, ...moves];
  return all.sort((a, b) => a.at - b.at);
}

export const isSame = (a: Played, b: Played | undefined): boolean =>
  a === b ||
  (b !== undefined && a.at === b.at && JSON.stringify(whatOf(a)) === JSON.stringify(whatOf(b)));

const whatOf = (played: Played): unknown => (isMove(played) ? played.move : played.input);

/** A history up to where a step of the lesson began last, before a moment. */
export function beginningOf(all: readonly Played[], step: string, now: Ms): Played[] | undefined {
  const begun = all.findLastIndex(
    (played) =>
      isMove(played) && played.at <= now && played.move.do === 'begin' && played.move.step === step,
  );
  return begun < 0 ? undefined : all.slice(0, begun + 1);
}

/** Whether its last step is only shown. */
export const endsShown = (all: readonly Played[]): boolean =>
  movesOf(all).findLast(({ move }) => move.do === 'begin' || move.do === 'show')?.move.do ===
  'show';

/** Returns the moments at which the lesson itself changed the cluster: its faults and its steps' setups. */
export function scriptedAt(all: readonly Played[]): ReadonlySet<Ms> {
  const moments = new Set<Ms>();
  let isSetup = false;
  for (const played of all) {
    const what = isMove(played) ? played.move.do : undefined;
    if (what === 'setup' || what === 'begin') isSetup = what === 'setup';
    // Only a setup's faults come later than its move.
    const isFault = !isMove(played) && played.input.type === 'fault';
    if (what === 'fault' || what === 'setup' || (isSetup && isFault)) moments.add(played.at);
  }
  return moments;
}

/** When what is done now happens: a little later than anything that any machine has done. */
export const momentAfter = (reached: Ms): Ms => roundTime(reached) + timeResolution;
