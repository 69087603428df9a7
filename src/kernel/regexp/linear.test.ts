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
  'a*a*b',
  `^${'a?'.repeat(40)}b`,
  `^${'(a|a)'.repeat(40)}b`,
  '^(?=(a+)+b)',
  '!(?<=^(a|a)+b!)',
])('rejects a long input quickly with %s', (source) =>
  expect(linearRegExp(source).test(`${many}!`)).toBe(false),
);

it('matches backreferences in polynomial time', () =>
  expect(linearRegExp('^(a*)*\\1b$').test('a'.repeat(100))).toBe(false));

it.each([
  ['^(a*)*\\1b$', '20,000,000 steps'],
  ['(a{1,1000}){1,1000}b', '200,000 parts'],
  [`${'('.repeat(10_000)}a${')'.repeat(10_000)}`, '100 levels'],
])('names the limit that pattern %# exceeds', (source, limit) =>
  expect(() => linearRegExp(source).test(many)).toThrow(`limit of ${limit}`),
);

it.each([
  ['(\\w+ ?)+', 'g', 'one two, three'],
  ['(?<word>[a-c]+|x)+-(\\d)?', 'gi', 'aBx- c-1'],
  ['^(?:a|b)+?b', 'gm', 'aabb\nbbb'],
  ['(?:a{1,2}|[\\]|(]){2,3}(?!b)', 'g', 'aaaab](|'],
  ['(😀+|\\p{Lu})+', 'gu', 'a😀😀Äb'],
  ['(a|b)+\\1', 'g', 'abb ab'],
  ['(x|{)+', 'g', 'x{y'],
  ['(?<word>a|bc)+-\\k<word>', 'gi', 'abc-BC a-bc'],
  ['(?:(?<=(x|yy))a|b(?!c+d))+', 'g', 'xa yya a bccd bcc'],
  ['(?:(?=(a+))a|(?<!a)b|)+c', 'g', 'aac abc bc'],
  ['(?:\\b\\w|^ |é$)+', 'gm', 'a b\n é'],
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
