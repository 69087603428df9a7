import { expect, test } from 'vitest';
import { verifyPassword } from './password-hash.ts';

// The hashes come from htpasswd 2.4 and OpenSSL 3.0.
test.each([
  ['secret', '$apr1$abcdefgh$h9FWgUz3n9YxylKLlR5SQ/'],
  ['secret', '$1$abc$iCQ2D3nhptRYi27fDYv2s1'],
  ['b', '$2y$05$tRZ/WFED4kHVRU6YxtPOzesWNDVNdWSDPmq745y5lHc1o2s4exzG2'],
  ['secret', '{SHA}5en6G6MezRroT3XKqkdPOmY/BfQ='],
  ['secret', '{PLAIN}secret'],
])('only %s has the hash %s', (password, hash) => {
  expect([password, `${password}x`].map((one) => verifyPassword(one, hash))).toEqual([true, false]);
});

test('a password without a scheme never matches, and SHA-512 crypt is reported', () => {
  expect(verifyPassword('secret', 'secret')).toBe(false);
  expect(verifyPassword('secret', '$6$abc$def')).toMatch(/^Kubarium does not simulate/);
});
