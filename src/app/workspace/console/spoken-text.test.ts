import { expect, test } from 'vitest';
import { LineEditor } from './line-editor.ts';
import { describeEdit, OutputFilter } from './spoken-text.ts';

function hear(...chunks: string[]): string {
  const filter = new OutputFilter();
  filter.reset('laptop$ ');
  return chunks
    .map((text) => filter.take(text, text.endsWith('$ '), 'CUT').trim())
    .filter(Boolean)
    .join('|');
}

test('output is read without the echo, the colours and the prompt', () => {
  expect(hear('ls\n\x1b[34ma\x1b[0m   b\nlaptop$ ')).toBe('a b');
  expect(hear('ls\n', 'a\n', 'laptop$ ', 'ls\na\nlaptop$ ')).toBe('a|a');
});

test('a prompt is read if it is new, or the only answer', () => {
  expect(hear('true\n', 'laptop$ ')).toBe('laptop$');
  expect(hear('ssh node\nWelcome\nnode$ ')).toBe('Welcome\nnode$');
  expect(hear('kubeadm reset\nProceed? [y/N]: ')).toBe('Proceed? [y/N]:');
});

test('a long output is cut once, and the next command is read again', () => {
  const long = 'line\n'.repeat(1000);
  expect(hear('yes\n', long, long, 'laptop$ ', 'ls\na\nlaptop$ ')).toMatch(/^(line\n){240}CUT\|a$/);
});

test.each([
  ['a typed character', 'x', ''],
  ['Enter', '\r', ''],
  ['Backspace', '\x7f', 's'],
  ['Left', '\x1b[D', 's'],
  ['Ctrl+A', '\x01', 'get'],
  ['Up', '\x1b[A', 'get'],
])('%s is read as in a text field', (_name, key, expected) => {
  const editor = new LineEditor(['get']);
  editor.set('get pods');
  const before = editor.line;
  editor.key(key);
  expect(describeEdit(before, editor.line, key)).toBe(expected);
});
