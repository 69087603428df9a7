import { describe, expect, it } from 'vitest';
import { decodeTest, encodeResult, type TestResult } from './stored-test.ts';

const finished = {
  status: 'finished',
  kinds: ['drain'],
  tested: { history: { inputs: [], until: 5 }, inputs: [] },
  progress: { report: { isFinished: true }, runs: [{ inputs: [], until: 9 }] },
} as unknown as TestResult;
const result = encodeResult(finished, 'one') as object;

describe('a stored test', () => {
  it('opens whole in the build that ran it', () => {
    const view = { selected: 'scope' };
    expect(decodeTest({ result, view }, 'one')).toEqual({
      ...finished,
      view,
      isFromOtherBuild: false,
    });
  });

  it('keeps its report in another build, but no run', () => {
    expect(decodeTest({ result }, 'two')).toMatchObject({
      progress: { report: { isFinished: true }, runs: [] },
      isFromOtherBuild: true,
    });
  });

  it('keeps its lanes only in the build that drew them', () => {
    const progress = { ...finished.progress, lanes: { finding: [] } };
    const lanesIn = (build: string) =>
      decodeTest({ result: { ...result, progress } }, build)?.progress?.lanes;
    expect([lanesIn('one'), lanesIn('two')]).toEqual([progress.lanes, undefined]);
  });

  it('is interrupted and has no report if it was still running', () => {
    const found = decodeTest({ result: { ...result, status: 'running' } }, 'one');
    expect([found?.status, found?.progress]).toEqual(['interrupted', undefined]);
  });

  it.each([{ version: 2 }, { status: 'done' }, { progress: undefined }, { tested: 1 }])(
    'is ignored with %j',
    (change) => {
      expect(decodeTest({ result: { ...result, ...change } }, 'one')).toBeUndefined();
    },
  );
});
