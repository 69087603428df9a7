/** A sample of tests/lessons/lessons-tests.ts for `npm test`: the first lessons, and one drill. */
import { expect, it } from 'vitest';
import { timedCheck } from '../../src/cli/lesson/timed-check.ts';

const ids = [
  'what-is-kubernetes',
  'your-first-manifest',
  'your-first-service',
  'your-first-pod',
  'drills/taint-a-node',
];

it.each(ids)('%s passes the quick gates', async (id) => {
  const options = { seeds: 0, hasMutants: false, usesCache: false };
  expect((await timedCheck('lessons', id, options)).problems).toEqual([]);
});
