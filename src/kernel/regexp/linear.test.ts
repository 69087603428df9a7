import { expect, it } from 'vitest';
import { SeededRandom } from '../random.ts';
import { linearRegExp } from './linear.ts';

const many = 'a'.repeat(5_000);

it.each([
  '^(a+)+$',
  '^(a|aa)+$',
  '(a*)*b',
  '^([a-z0-9]+[-.]?)+$',
  '.*a.*a.*a.*a.*a.*b',
  '^(a?){40}a{40}$',
])('rejects a long input quickly with %s', (source) =>
  expect(linearRegExp(source).test(`${many}!`)).toBe(false),
);

it.each([
  ['(\\w+ ?)+', 'g', 'one two, three'],
  ['(?<word>[a-c]+|x)+-(\\d)?', 'gi', 'aBx- c-1'],
  ['^(?:a|b)+?b', 'gm', 'aabb\nbbb'],
  ['(?:a{1,2}|[\\]|(]){2,3}(?!b)', 'g', 'aaaab](|'],
  ['(😀+|\\p{Lu})+', 'gu', 'a😀😀Äb'],
  ['(a|b)+\\1', 'g', 'abb ab'],
  ['(x|{)+', 'g', 'x{y'],
])('/%s/%s behaves like a native RegExp in replace, split and matchAll', (source, flags, text) => {
  const uses = (pattern: RegExp) => [
    text.replace(pattern, '<$&|$1|$<word>>'),
    text.split(pattern),
    [...text.matchAll(pattern)].map(({ index, groups }) => [index, { ...groups }]),
  ];
  expect(uses(linearRegExp(source, flags))).toEqual(uses(new RegExp(source, flags)));
});

it('finds the same matches as a native RegExp on random patterns', () => {
  const random = new SeededRandom(1, 'regexp');
  const several = (most: number, one: () => string) =>
    Array.from({ length: 1 + random.below(most) }, one);
  // Each alternative consumes a character, because JavaScript treats empty loops specially.
  const alternative = (depth: number) =>
    random.pick(['a', 'b', '.']) + several(2, () => term(depth)).join('');
  const term = (depth: number): string =>
    (depth === 0
      ? random.pick(['a', '[bc]'])
      : `(${several(2, () => alternative(depth - 1)).join('|')})`) +
    random.pick(['', '*', '+', '?', '*?', '+?', '{2}', '{0,2}']);
  for (let round = 0; round < 2_000; round++) {
    const source = `(?:${term(2)}c|${term(1)}b)+`;
    const text = several(14, () => random.pick(['a', 'b', 'c'])).join('');
    expect(text.match(linearRegExp(source, 'g')), `${source} in ${text}`).toEqual(
      text.match(new RegExp(source, 'g')),
    );
  }
});
