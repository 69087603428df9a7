/** Lays out the other branches above the timeline's track, each starting at its fork. */
import type { Branch } from '../../../worker/protocol.ts';
import type { PageMessages } from '../../locales/en/page.ts';
import type { TimeScale } from './scale.ts';

export interface BranchLine {
  readonly branch: Branch;
  /** 0 is next to the track. */
  readonly lane: number;
  /** The x of its fork and of its end. */
  readonly from: number;
  readonly to: number;
  /** Its name's position: on the line, or before it if there is no room. */
  readonly name: { readonly x: number; readonly width: number };
}

/** The width of the curve at a fork. */
export const BEND = 20;
export const LANE = 18;
/** The height of the row of times between the track and the first lane. */
export const RULER = 18;

/** Returns the y of a lane's middle. The track's top edge is at 0. */
export const laneY = (lane: number): number => -RULER - lane * LANE - LANE / 2;
const GAP = 10;
/** The minimum useful width of a name, in pixels. */
const NAME_MIN = 60;
const NAME_MAX = 250;

/** Names a branch by its first different input, or by the first input that it lacks. */
export function nameOfBranch({ name, isOwn, done, without }: Branch, words: PageMessages): string {
  if (isOwn) return words.branchOwn;
  const first = name ?? done[0]?.what;
  if (first !== undefined) return first;
  return without === undefined ? words.branchIdle : words.branchWithout(without);
}

/**
 * Lays out the branches. Later forks go nearer to the track, so that no two cross.
 * @param widthOf returns a name's width in pixels.
 */
export function layOutBranches(
  branches: readonly Branch[],
  scale: TimeScale,
  width: number,
  widthOf: (branch: Branch) => number,
): BranchLine[] {
  const lines: BranchLine[] = [];
  for (const branch of branches.toSorted((a, b) => b.forkedAt - a.forkedAt)) {
    const from = Math.min(scale.toX(branch.forkedAt), width - BEND - 4);
    const name = nameAt(from, Math.min(NAME_MAX, widthOf(branch)), width);
    const to = Math.min(width, Math.max(scale.toX(branch.until), from + BEND + 4));
    let lane = 0;
    const isTaken = (other: BranchLine): boolean =>
      other.lane === lane && startOf(other) < Math.max(to, name.x + name.width) + GAP;
    while (lines.some(isTaken)) lane += 1;
    lines.push({ branch, lane, from, to, name });
  }
  return lines;
}

const startOf = ({ from, name }: BranchLine): number => Math.min(from, name.x);

function nameAt(from: number, wanted: number, width: number): BranchLine['name'] {
  const after = width - from - BEND - GAP;
  if (after >= Math.min(wanted, 2 * NAME_MIN)) {
    return { x: from + BEND, width: Math.min(wanted, after) };
  }
  const room = Math.min(wanted, Math.max(NAME_MIN, from - GAP));
  return { x: Math.max(0, from - room), width: room };
}
