import { expect, it } from 'vitest';
import { parseBugAddress, parseBugAddressFile } from './bug-address.ts';

it.for([
  ['https://example.org:8443/new?a=1&b=课', 'https://example.org:8443/new?a=1&b=课'],
  [' it+k8s@example.org\r\n', 'mailto:it+k8s@example.org'],
  ['MAILTO:it@example.org', 'mailto:it@example.org'],
])('links %j', ([text, href]) => expect(parseBugAddress(text)?.href).toBe(href));

it.for([
  '',
  'example.org',
  'http://example.org',
  'javascript:alert(1)//@example.org',
  'https://me:secret@example.org',
  'a@example.org,b@example.org',
  `https://example.org/${'a'.repeat(500)}`,
])('refuses invalid address %#', (text) => expect(parseBugAddress(text)).toBeUndefined());

it('reads an edited file, and refuses a misspelt field', () => {
  expect(parseBugAddressFile('\ufeff{"address": "a@example.org"}\r\n')?.text).toBe('a@example.org');
  expect(parseBugAddressFile('{}')).toBeUndefined();
  expect(() => parseBugAddressFile('{"adress": "a@example.org"}')).toThrow('no valid address');
});
