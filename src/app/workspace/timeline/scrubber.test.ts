import { expect, test } from 'vitest';
import { Scrubber } from './scrubber.ts';

test.each([
  [
    'skips the positions that pass while the director is busy',
    '1 2 3 answer',
    'scrub 1, scrub 3',
    3,
  ],
  ['sends a resting position once', '1 answer 1 answer', 'scrub 1', 1],
  ['seeks at once on release, and scrubs no more', '1 2 release answer', 'scrub 1, seek 2', 2],
  [
    'forgets the target when the world is there',
    '1 release answer answer',
    'scrub 1, seek 1',
    undefined,
  ],
  [
    'keeps the target of a drag that interrupts a seek',
    '1 answer release 2 answer',
    'scrub 1, seek 1, scrub 2',
    2,
  ],
  ['ignores a release without a drag', 'release', '', undefined],
])('the scrubber %s', async (_, steps, expectedCalls, expectedTarget) => {
  const calls: string[] = [];
  const answers: (() => void)[] = [];
  let target: number | undefined;
  const moveInTime = (method: string, at: number): Promise<void> => {
    calls.push(`${method} ${at}`);
    return new Promise((resolve) => void answers.push(resolve));
  };
  const scrubber = new Scrubber({ moveInTime }, (at) => (target = at));
  for (const step of steps.split(' ')) {
    if (step === 'answer') answers.shift()?.();
    else if (step === 'release') scrubber.release();
    else scrubber.moveTo(Number(step));
    await Promise.resolve();
  }
  expect([calls.join(', '), target]).toEqual([expectedCalls, expectedTarget]);
});
