import { expect, it } from 'vitest';
import { unifiedDiff } from './unified-diff.ts';

it.each([
  ['a new file', '', 'a\nb\n', '@@ -0,0 +1,2 @@\n+a\n+b\n'],
  ['a file gone', 'a\n', '', '@@ -1 +0,0 @@\n-a\n'],
  [
    'one line of many',
    '1\n2\n3\n4\n5\n6\n7\n8\n9\n',
    '1\n2\n3\n4\nX\n6\n7\n8\n9\n',
    '@@ -2,7 +2,7 @@\n 2\n 3\n 4\n-5\n+X\n 6\n 7\n 8\n',
  ],
  ['nothing', 'a\n', 'a\n', ''],
  // As in diffutils 3.8, the second copy counts as the added one.
  [
    'an item twice',
    '- name: web\n  port: 80\n- name: log\n  port: 81\n',
    '- name: web\n  port: 80\n- name: web\n  port: 80\n- name: log\n  port: 81\n',
    '@@ -1,4 +1,6 @@\n - name: web\n   port: 80\n+- name: web\n+  port: 80\n - name: log\n   port: 81\n',
  ],
  ['a paragraph less', 'x\n\ny\n\nz\n', 'x\n\nz\n', '@@ -1,5 +1,3 @@\n x\n \n-y\n-\n z\n'],
  [
    'a last line without its end',
    'a\nb',
    'a\nb\n',
    '@@ -1,2 +1,2 @@\n a\n-b\n\\ No newline at end of file\n+b\n',
  ],
])('%s', (_, before, after, expected) => {
  expect(unifiedDiff(before, after)).toBe(expected);
});

it('handles long files with no common line, and with the same lines reversed', () => {
  const lines = Array.from({ length: 8_000 }, (_, i) => `line ${i}`);
  const text = (of: readonly string[]) => of.map((line) => `${line}\n`).join('');
  const other = unifiedDiff(text(lines), text(lines.map((line) => `${line}!`)));
  expect(other.split('\n')).toHaveLength(16_002);
  const moved = unifiedDiff(text(lines), text(lines.toReversed()));
  expect(moved.startsWith('@@ -1,8000 +1,8000 @@\n')).toBe(true);
});
