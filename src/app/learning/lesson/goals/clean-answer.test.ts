import { expect, test } from 'vitest';
import { cleanAnswer } from './clean-answer.ts';

test.each([
  ['web。default。svc', 'web.default.svc'],
  ['MYSQL——ROOT——PASSWORD', 'MYSQL_ROOT_PASSWORD'],
  ['worker——1', 'worker-1'],
  ['worker\u20131\u200b', 'worker-1'],
  ['default、web', 'default/web'],
  ['“kube-dns”', 'kube-dns'],
  [' `１０．96.0.1`\u00a0', '10.96.0.1'],
  ['"a" and "b"', '"a" and "b"'],
  ['3 个', '3 个'],
])('the answer %s is entered as %s', (typed, expected) => {
  expect(cleanAnswer(typed)).toBe(expected);
});
