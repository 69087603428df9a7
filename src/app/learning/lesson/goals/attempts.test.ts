import { expect, it } from 'vitest';
import type { GoalView } from '../../../../worker/protocol.ts';
import { hasAttempted } from './attempts.ts';

const values = { actual: '', want: '' };
const pod: GoalView = { id: 'pod', isMet: false, why: { is: 'untrue', ...values } };
const listed: GoalView = { id: 'listed', isMet: false, why: { is: 'unused', ...values } };

it.each([
  ['ls *', false],
  ['cd price && cat price.sh', false],
  ['k get pods', false],
  ['kubectl run --help', false],
  ['helm list -A; helm search repo apache', false],
  ['kubectl -n shop get pods', false],
  ['helm template web . | kubectl apply -f -', true],
  ['ls; docker build price', true],
  ['cat a.yaml > b.yaml', true],
  ['curl worker-1:8080', true],
])('counts "%s" as an attempt: %s', (what, expected) => {
  expect(hasAttempted(pod, [{ at: 1, what }], 0)).toBe(expected);
});

it('counts a read-only command if the goal asks for a command', () => {
  expect(hasAttempted(listed, [{ at: 1, what: 'kubectl get node' }], 0)).toBe(true);
});

it('ignores what reached the previous goal, unless it applied a manifest', () => {
  expect(hasAttempted(pod, [{ at: 1, what: 'docker build price' }], 2)).toBe(false);
  expect(hasAttempted(pod, [{ at: 1, what: 'kubectl apply -f web.yaml' }], 2)).toBe(true);
});
