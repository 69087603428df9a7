import { expect, it } from 'vitest';
import { isAttempt } from './attempts.ts';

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
])('counts "%s" as an attempt: %s', (text, expected) => {
  expect(isAttempt({ type: 'line', text, written: [] })).toBe(expected);
});
