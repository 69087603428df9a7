import { expect, it } from 'vitest';
import { indentAfterEnter, indentOfDash } from './indent.ts';

it.each([
  ['  - name: x', 4],
  ['  - name:', 4],
  ['spec: # a comment', 2],
  ['  # a comment:', 2],
  ['  - configMapRef:', 6],
  ['  script: |', 4],
  ['- script: >-', 4],
  ['  - |', 4],
  ['  - nginx:1.27', 2],
  ['  - --port', 2],
  ['  - "a: b"', 2],
  ['- - a', 2],
  ['-   name: x', 4],
  ['notes: |\n  - first: this', 2],
  ['- script: |\n    ls\n  env:', 4],
])('Enter after %j indents by %i', (text, indent) => {
  const lines = text.split('\n');
  expect(indentAfterEnter(lines.slice(0, -1), lines.at(-1)!)).toBe(indent);
});

it.each([
  ['env:\n  - name: A\n    value: b', 4, 2],
  ['- name: a\n  ports:', 4, 4],
  ['- name: a\n  ports:', 2, 2],
  ['- name: a\n  ports:\n    - port: 80', 6, 4],
  ['- name: a\n  ports:\n    - port: 80', 2, 0],
  ['- name: a\n  ports:\n  - port: 80', 2, 2],
  ['- secretRef:\n    name: a\n\n', 4, 0],
  ['- - a', 2, 2],
  ['- |\n  text', 2, 2],
  ['metadata:\n  name: a', 2, 2],
])('a dash after %j moves from column %i to %i', (text, typed, wanted) => {
  expect(indentOfDash(text.split('\n'), typed)).toBe(wanted);
});
