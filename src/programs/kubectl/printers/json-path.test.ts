import { expect, it } from 'vitest';
import { compileJsonPath, jsonPath } from './json-path.ts';

const data = { list: [{ n: 1 }, { n: 2, s: ')' }, { n: 3 }], 'a.b': 'dot', a: { b: 'nested' } };

it.each([
  ['{.list[::2].n}', '1 3'],
  ['{.list[-1, 0].n}', '3 1'],
  ['{..n}', '1 2 3'],
  ["{.a\\.b} {['a.b']}", 'dot nested'],
  ['{.list[?(@.s==")")].n}', '2'],
  ['{.list[?(@.s)].n}', '2'],
  ['{range .list[*]}{.n}{"\\x2c"}{end}.', '1,2,3,.'],
])('%s prints %s', (template, text) => {
  expect(jsonPath(template, true)(data)).toBe(text);
});

it.each([
  ['{.list[x]', 'invalid array index x'],
  ['{.list[?(@.n)}', 'unclosed array expect ]'],
  ['{....}', 'invalid multiple recursive descent'],
  ['{.list[0:5]}', 'array index out of bounds: index 4, length 3'],
  ['{.list[?(@.n=="1")]}', 'incompatible types for comparison'],
  ['{end}', 'not in range, nothing to end'],
])('%s fails with %s', (template, message) => {
  expect(() => compileJsonPath(template, true)(data)).toThrow(message);
});
