import { describe, expect, it } from 'vitest';
import type { Branch } from '../../../worker/protocol.ts';
import { timeScale } from './scale.ts';
import { type BranchLine, layOutBranches } from './branch-lines.ts';

const WIDTH = 1_000;
const scale = timeScale([], { from: 0, until: WIDTH }, WIDTH);

const lay = (...spans: readonly (readonly [from: number, until: number])[]): BranchLine[] =>
  layOutBranches(
    spans.map(([forkedAt, until], i): Branch => ({ id: `b${i}`, forkedAt, until, done: [] })),
    scale,
    WIDTH,
    () => 100,
  );
const lanesOf = (lines: readonly BranchLine[]) =>
  Object.fromEntries(lines.map(({ branch, lane }) => [branch.id, lane]));

describe('branches above the timeline', () => {
  it('a branch starts at its fork and ends where it was left', () => {
    expect(lay([300, 700])).toMatchObject([{ lane: 0, from: 300, to: 700 }]);
  });

  it('later forks are nearer to the track, so that no branches cross', () => {
    expect(lanesOf(lay([100, 900], [500, 900], [300, 900]))).toEqual({ b0: 2, b1: 0, b2: 1 });
  });

  it('branches that do not overlap share a lane', () => {
    expect(lanesOf(lay([100, 300], [500, 900]))).toEqual({ b0: 0, b1: 0 });
  });

  it('near the right end, the name goes before the branch and stays on the page', () => {
    const [line] = lay([990, 1_000]) as [BranchLine];
    expect(line.name.x + line.name.width).toBeLessThanOrEqual(line.from);
    expect(line.name.x).toBeGreaterThanOrEqual(0);
    expect(line.to).toBeLessThanOrEqual(WIDTH);
  });
});
