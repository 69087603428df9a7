import { expect, it } from 'vitest';
import { applyRewrites, parseRewrite } from './rewrite.ts';

const parse = (line: string) =>
  parseRewrite({ name: 'rewrite', args: line.split(' '), block: [], line: 1 });

it.each([
  ['name A.b c', 'c', 'a.b'],
  ['name prefix a c', 'c.b', 'c.b'],
  ['name suffix b c answer auto', 'a.c', 'a.b'],
  ['name regex (.)\\.b {1}.c answer name (.)\\.c {1}.d', 'a.c', 'a.d'],
  ['name substring . $&', 'a$&.b$&', 'a$&.b$&'],
  ['name regex (b) {0}1', 'b1', 'b1'],
  ['name a.b c; name c d', 'c', 'a.b'],
  ['continue name a.b c; name c d', 'd', 'a.b'],
])('"%s" looks up a.b as %s, and answers for %s', (rules, lookedUp, answered) => {
  const { name, revert } = applyRewrites(rules.split('; ').map(parse), 'a.b');
  expect(name).toBe(lookedUp);
  expect(revert({ name, type: 'A', ttl: 5, data: '10.0.0.1' }).name).toBe(answered);
});
