import { expect, test } from 'vitest';
import { OutputDigest } from './output-digest.ts';

function digestOf(...chunks) {
  const digest = new OutputDigest();
  for (const chunk of chunks) digest.write(chunk);
  return OutputDigest.of([digest]);
}

const equivalent = [
  ['web-9cf49b6d6-g7r8v  1/1  Running  9s', 'web-796cf5c97c-2btpz 1/1 Running 2m10s'],
  ['64 bytes from 10.244.1.2: time=0.51 ms', '64 bytes from 10.244.2.13: time=1.2 ms'],
  ['uid: 0b1c2d3e-0000-4000-8000-0123456789ab', 'uid: 9f1c2d3e-1a2b-4bcd-9def-ba9876543210'],
  ['resourceVersion: "998"', 'resourceVersion: "1003"'],
  ['2026-01-05T08:00:09Z 3f2a9c01d4e5b', '2026-01-05T08:00:10Z a01b44c9e7f20'],
  ['a\nb\n', 'b\na\n'],
];

test.each(equivalent)('%j has the digest of %j', (one, other) => {
  expect(digestOf(one)).toBe(digestOf(other));
});

test.each([
  ['web 3/3', 'web 2/3'],
  ['HTTP/1.1 200', 'HTTP/1.1 404'],
  ['nginx:1.27', 'nginx:1.30'],
  ['yes\n', 'no\n'],
  ['a\na\n', ''],
])('%j differs from %j', (one, other) => {
  expect(digestOf(one)).not.toBe(digestOf(other));
});

test('the size of the chunks does not matter, also beyond the limits', () => {
  const text = `${'long line '.repeat(300)}\n${'short\n'.repeat(3_000)}$ `;
  expect(digestOf(...text.match(/[^]{1,7}/g))).toBe(digestOf(text));
});

test('the digest is the one that stored sessions have', () => {
  expect(digestOf(equivalent.flat().join('\n'))).toMatchInlineSnapshot(`"1apfs3e"`);
});
