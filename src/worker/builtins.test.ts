import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { runInNewContext } from 'node:vm';
import { transformWithOxc } from 'vite';
import { expect, it } from 'vitest';

const path = fileURLToPath(new URL('builtins.ts', import.meta.url));
const { code } = await transformWithOxc(readFileSync(path, 'utf8'), path);

/** Removes the array methods that Chrome 109 lacks, then loads the polyfills. */
const polyfilled = `
  for (const prototype of [Array.prototype, Object.getPrototypeOf(Uint8Array.prototype)])
    for (const name of ['toReversed', 'toSorted', 'toSpliced', 'with']) delete prototype[name];
  ${code}`;

/** Runs a call in a fresh context. Returns its result or error name, and the list afterwards. */
function evaluate(before: string, list: string, call: string): unknown {
  return runInNewContext(`${before}
    const list = ${list};
    const answer = () => { try { return list.${call} } catch ({ name }) { return name } };
    JSON.stringify([answer(), list, Object.keys(Array.prototype)])`);
}

it.each([
  ['[3, 1, 2]', 'toReversed()'],
  ['[3, 10, 2]', 'toSorted()'],
  ['[3, 10, 2]', 'toSorted((a, b) => b - a)'],
  ['[1, 2, 3, 4]', 'toSpliced(1, 2, 9, 8, 7)'],
  ['[1, 2, 3, 4]', 'toSpliced(-2)'],
  ['[1, 2, 3]', 'with(-1, 9)'],
  ['[1, 2, 3]', 'with(3, 9)'],
  ['new Uint8Array([3, 10, 2])', 'toReversed()'],
  ['new Uint8Array([3, 10, 2])', 'toSorted()'],
  ['new Uint8Array([3, 10, 2])', 'with(0, 9)'],
])('%s.%s is the same as in newer browsers', (list, call) => {
  expect(evaluate(polyfilled, list, call)).toBe(evaluate('', list, call));
});
