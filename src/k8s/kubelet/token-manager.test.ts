import { expect, it } from 'vitest';
import type { Pod } from '../../api/types.gen.ts';
import type { Site } from '../../kernel/index.ts';
import { formatTime } from '../../kernel/calendar.ts';
import type { ApiClient } from '../client/api-client.ts';
import { TokenManager } from './token-manager.ts';

const pod = { metadata: { name: 'web', namespace: 'x', uid: 'u1' }, spec: {} } as Pod;
const minutes = 60_000;

/** Sets up a settable clock and an API server that responds at once with numbered tokens. */
function setUp() {
  const site = { clock: 0 };
  let count = 0;
  let isAway = false;
  const request = (_request: unknown, done: (answer: object) => void): void => {
    count += 1;
    const status = {
      token: `${count}`,
      expirationTimestamp: formatTime(site.clock + 60 * minutes),
    };
    done(isAway ? { status: 500, body: { message: 'away' } } : { status: 201, body: { status } });
  };
  const tokens = new TokenManager(site as unknown as Site, { request } as unknown as ApiClient);
  const at = (minute: number, seconds = 3600): unknown => {
    site.clock = minute * minutes;
    const coroutine = tokens.getToken(pod, { expirationSeconds: seconds });
    let step = coroutine.next();
    while (step.done !== true) {
      let answer: unknown;
      (step.value as unknown as { begin(done: (value: unknown) => void): void }).begin(
        (value) => (answer = value),
      );
      step = coroutine.next(answer as never);
    }
    return step.value;
  };
  return { at, tokens, leave: () => (isAway = true) };
}

it('refreshes a token after 80 percent of its lifetime', () => {
  const { at, tokens } = setUp();
  expect([0, 10, 47, 49, 60].map((minute) => at(minute))).toEqual(['1', '1', '1', '2', '2']);
  expect(at(60, 7200)).toBe('3');
  tokens.forget('u1');
  expect(at(61)).toBe('4');
});

it('keeps the old token until it expires while the API server is down', () => {
  const { at, leave } = setUp();
  at(0);
  leave();
  expect(at(55)).toBe('1');
  expect(at(61)).toEqual({ problem: expect.stringContaining('failed to fetch token') as string });
});
