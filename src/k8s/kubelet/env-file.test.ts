import { expect, it } from 'vitest';
import { envFileValue } from './env-file.ts';

it.each([
  ["# note\r\n\r\n  A='b $c' # note\r\n", 'b $c'],
  ["B='1\nA=2'\nA='3\n4'", '3\n4'],
  ["A= 'b'", ''],
  ["B='b'", ''],
  ['A=b', undefined],
  ["A ='b'", undefined],
  ["A='b", undefined],
])('the value of A in %j is %j', (text, value) => expect(envFileValue(text, 'A')).toBe(value));
