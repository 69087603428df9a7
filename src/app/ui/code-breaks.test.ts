import { expect, it } from 'vitest';
import { splitAtBreaks, staysWhole } from './code-breaks.ts';

it('keeps flags whole, and preserves the spaces', () => {
  const code = 'kubectl exec  -it web -- sh';
  const parts = splitAtBreaks(code).flat();
  expect(parts.join('')).toBe(code);
  expect(parts.filter(staysWhole)).toEqual(['-it', '--']);
});

it.each([
  ['--as=', 'system:', 'serviceaccount:', 'kube-system'],
  ['node.kubernetes.io/', 'unreachable:', 'NoExecute'],
  ['https://', 'shop.example.com/', 'cart'],
  ['--apiserver-', 'advertise-', 'address'],
])('wraps a long word after its separators: %s', (...parts) => {
  expect(splitAtBreaks(parts.join(''))).toEqual([parts]);
});

it('lets a part wrap that is longer than a line', () => {
  expect(staysWhole(`--${'x'.repeat(40)}`)).toBe(false);
});
