import { expect, it } from 'vitest';
import { planUnpacking } from './copy-plan.ts';

it.each([
  ['file', 'data/a', { type: 'unpack', path: '/home/out/a' }],
  ['file', 'data/../a', { type: 'warn' }],
  ['link', 'data/a', { type: 'warn' }],
  ['file', 'other', { type: 'fail' }],
] as const)('a download of /data turns the %s %s into the step %j', (type, name, step) => {
  const remote = { namespace: 'default', pod: 'web', container: '', path: '/data' };
  const entry = { type, name, mode: 0o644, text: '', time: 0 };
  expect(planUnpacking([entry], remote, { typed: 'out', cwd: '/home' })).toMatchObject([step]);
});
