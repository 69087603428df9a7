import { afterEach, expect, it, vi } from 'vitest';
import { hostOriginOf } from './messages.ts';

afterEach(() => vi.unstubAllGlobals());

it.each([
  ['', '*'],
  ['1', '*'],
  ['https://school.example', 'https://school.example'],
  ['http://127.0.0.1:18402/', 'http://127.0.0.1:18402'],
  ['HTTPS://School.example/course/7', 'https://school.example'],
  ['school.example', 'https://school.example'],
  ['https://', 'https://own.example'],
])('?embed=%s allows the host %s', (value, origin) => {
  vi.stubGlobal('location', { origin: 'https://own.example' });
  expect(hostOriginOf(value)).toBe(origin);
});
