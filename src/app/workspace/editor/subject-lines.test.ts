import { expect, it } from 'vitest';
import { firstChangedLine, firstLineFor } from './subject-lines.ts';

/** Returns a file of 60 lines with these lines in it. */
const fileWith = (lines) =>
  Array.from({ length: 60 }, (_, index) => lines[index + 1] ?? '  other: 1').join('\n');

it.each([
  ['no term', {}, ['volumes'], 1],
  ['a term near the top', { 6: '  replicas: 2', 30: '  containers:' }, ['replicas'], 1],
  ['a term further down', { 30: '  volumes:' }, ['volumes'], 30],
  ['a term at the end', { 59: '  volumes:' }, ['volumes'], 45],
  ['two terms against one', { 2: 'a: 1', 30: 'b: 1', 35: 'c: 1' }, ['a', 'b', 'c'], 30],
  ["the object's name", { 4: '  name: web', 20: '  containers:' }, ['web'], 20],
  ['a part of a word', { 30: '  volumeMounts:' }, ['volume'], 1],
  ['punctuation', { 30: '  args: [a(]' }, ['[a(]', '\\', ''], 30],
])('the editor starts at the right line with %s', (_, lines, terms, first) => {
  expect(firstLineFor(fileWith(lines), terms, 16)).toBe(first);
});

it('finds the first changed line', () => {
  expect(firstChangedLine('a\nb\nc', 'a\nx\nc')).toBe(2);
  expect(firstChangedLine('a\nb\nc', 'a\nb')).toBe(2);
});
