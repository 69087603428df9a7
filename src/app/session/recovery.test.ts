import { describe, expect, it } from 'vitest';
import type { CrashReport, TimedInput } from '../../worker/protocol.ts';
import { recoveryOf } from './recovery.ts';

const typed = (at: number, text: string): TimedInput => ({
  at,
  input: { type: 'line', terminal: 'console', text },
});
const crashAt = (lastGood: number, ...inputs: readonly TimedInput[]): CrashReport => ({
  message: 'boom',
  lastGood,
  session: {
    format: 'kubarium-session',
    version: 1,
    world: 'three-nodes',
    seed: 1,
    epoch: 0,
    inputs,
    until: 900,
    at: lastGood,
  },
});

describe('recovery after a crash', () => {
  const [first, second] = [typed(100, 'echo one'), typed(500, 'echo two')];

  it('drops the inputs after the last good time', () => {
    const { session, at, without } = recoveryOf(crashAt(499, first, second), undefined);
    expect({ at, without }).toEqual({ at: 499, without: undefined });
    expect(session).toMatchObject({ inputs: [first], until: 499 });
    expect(session).not.toHaveProperty('at');
  });

  it('undoes one more input each time the crash repeats', () => {
    const again = recoveryOf(crashAt(700, first, second), 2);
    expect(again).toMatchObject({ at: 499, without: second, session: { inputs: [first] } });
    const more = recoveryOf(crashAt(600, first), 1);
    expect(more).toMatchObject({ at: 99, without: first, session: { inputs: [] } });
  });

  it('undoes nothing if there were new inputs since the last recovery', () => {
    expect(recoveryOf(crashAt(700, first, second), 1).without).toBeUndefined();
  });
});
