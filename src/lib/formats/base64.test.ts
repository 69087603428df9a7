import { expect, test } from 'vitest';
import {
  base64Length,
  bytesOfBase64,
  decodeBase64,
  decodeBase64Url,
  encodeBase64,
  encodeBase64Url,
} from './base64.ts';

const texts = ['', 'a', 'ab', 'abc', 'abcd', 'é', 'aé', '中文', 'a😀', 'naïve "中" 😀?>', 'a\n'];

test.each(texts)('encodes %j as in RFC 4648, and decodes it again', (text) => {
  expect(encodeBase64(text)).toBe(Buffer.from(text).toString('base64'));
  expect(decodeBase64(encodeBase64(text))).toBe(text);
  expect(encodeBase64Url(text)).toBe(Buffer.from(text).toString('base64url'));
  expect(decodeBase64Url(encodeBase64Url(text))).toBe(text);
  expect(base64Length(encodeBase64(text))).toBe(Buffer.byteLength(text));
});

test('round-trips bytes that are not valid UTF-8', () => {
  const bytes = Uint8Array.from({ length: 256 }, (_, i) => i);
  const encoded = Buffer.from(bytes).toString('base64');
  expect(encodeBase64(decodeBase64(encoded) ?? '')).toBe(encoded);
  expect(bytesOfBase64(encoded)).toEqual(bytes);
});

test('returns undefined for invalid base64', () => {
  expect(decodeBase64('a$b=')).toBeUndefined();
  expect(decodeBase64Url('a+b')).toBeUndefined();
});
