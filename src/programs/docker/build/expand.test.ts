import { expect, test } from 'vitest';
import { type ExpansionMode, expand } from './expand.ts';

test.each<[string, ExpansionMode, string]>([
  ['${A#*.} ${A##*.} ${A%.*} ${A%%.*}', 'word', 'b.c c a.b a'],
  ['${A/./-} ${A//./$&}', 'word', 'a-b.c a$&b$&c'],
  ['${EMPTY-x}${EMPTY:-y}', 'word', 'y'],
  ['"$A" ${UNSET:-x}', 'display', '"a.b.c" ${UNSET:-x}'],
  ['$A ${UNSET?}', 'display', '$A ${UNSET?}'],
  ["'$A' \\$A \\n", 'heredoc', "'a.b.c' $A \\n"],
])('%s expands in mode %s to %s', (text, mode, expected) => {
  const variables = new Map(Object.entries({ A: 'a.b.c', EMPTY: '' }));
  expect(expand(text, variables, '\\', mode)).toBe(expected);
});
