import { expect, it } from 'vitest';
import { hasTask } from './library.ts';

it.each([
  ['drill.delete-a-pod.7', true],
  ['ckad-2.three-tier-policies.7', true],
  ['drill.no-such-drill.7', false],
  ['cka-1.delete-a-pod.7', false],
  ['no-such-exam.delete-a-pod.7', false],
  ['your-first-pod', false],
])('hasTask(%s) is %s', async (id, exists) => {
  expect(await hasTask(id)).toBe(exists);
});
