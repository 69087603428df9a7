import { expect, it } from 'vitest';
import { failedCallsOf } from './failed-calls.ts';
import type { VisitorCall } from './visitors.ts';

type Outcome = Partial<VisitorCall>;
const service = { uid: 'web', namespace: 'default', name: 'web' };

it.each<[string, Outcome, Outcome[], string]>([
  ['a Pod whose upstream answered', { status: 500 }, [{ status: 200 }], 'front'],
  ['a Pod that died while it waited', { problem: 'reset' }, [{}], 'front'],
  ['the upstream that failed', { status: 502 }, [{}, { problem: 'refused' }], '1'],
  [
    'the upstream that was awaited',
    { status: 504 },
    [{ status: 404 }, { problem: 'timeout' }],
    '1',
  ],
  [
    "a proxy's last attempt",
    { status: 500 },
    [
      { service, problem: 'refused' },
      { service, status: 500 },
    ],
    '1',
  ],
])('ends at %s', (_, own, upstreams, address) => {
  const calls = [
    { address: 'front', ...own },
    ...upstreams.map((call, index) => ({ address: `${index}`, parent: 0, ...call })),
  ];
  const request = {
    stream: '',
    number: 1,
    path: '/',
    sentAt: 0,
    endedAt: 1,
    isServed: false,
    calls,
  };
  expect(failedCallsOf(request).at(-1)?.address).toBe(address);
});
