import { expect, test } from 'vitest';
import { LineDiscipline } from './line-discipline.ts';

test.each([
  ['a line', 'ls\r', ['ls\n'], 'ls\r\n'],
  ['Backspace', 'lx\x7fs\r', ['ls\n'], 'lx\b \bs\r\n'],
  [
    'Ctrl-W',
    'echo one two\x17three\r',
    ['echo one three\n'],
    `echo one two${'\b \b'.repeat(3)}three\r\n`,
  ],
  ['Ctrl-U', 'abc\x15x\r', ['x\n'], `abc${'\b \b'.repeat(3)}x\r\n`],
  ['Ctrl-C', 'sleep\x03', ['\x03'], 'sleep^C\r\n'],
  ['Ctrl-D on an empty line', '\x04', ['\x04'], ''],
  ['Ctrl-D after text', 'y\x04', ['y'], 'y'],
  ['cursor keys', 'a\x1b[A\x1b[1;5Cb\x1bOPc\r', ['abc\n'], 'abc\r\n'],
  [
    'Up and Down',
    'a\rb\rc\x1b[A\x1b[A\x1b[A\x1bOB\r',
    ['a\n', 'b\n', 'b\n'],
    'a\r\nb\r\nc\b \bb\b \ba\b \bb\r\n',
  ],
  ['Down to the unfinished line', 'a\rx\x1b[A\x1b[B\r', ['a\n', 'x\n'], 'a\r\nx\b \ba\b \bx\r\n'],
  ['Tab with one candidate', 'ca\t\r', ['cat \n'], 'cat \r\n'],
  ['Tab with several', 'ch\t\r', ['ch\n'], 'ch\r\nchmod  chown\r\nch\r\n'],
  [
    'Backspace across rows',
    `${'x'.repeat(80)}\x7f`,
    [],
    `${'x'.repeat(80)} \b\x1b[A\x1b[80G\x1b[K`,
  ],
  ['nothing to erase', '\x7f\r', ['\n'], '\r\n'],
  ['Chinese characters', '汉字\x7f\r', ['汉\n'], '汉字\b \b\r\n'],
])('edits and echoes input: %s', (_, keys, lines, shown) => {
  const entered: string[] = [];
  let echoed = '';
  const discipline = new LineDiscipline(
    (text) => entered.push(text),
    (text) => (echoed += text),
    (line) => ({
      from: 0,
      candidates: ['cat', 'chmod', 'chown'].filter((name) => name.startsWith(line)),
    }),
  );
  for (const key of keys) discipline.handleInput(key);
  expect([entered, echoed]).toEqual([lines, shown]);
});

test('converts line endings in output to CRLF', () => {
  const ignore = () => undefined;
  expect(new LineDiscipline(ignore, ignore, ignore).translateOutput('a\nb\r\n')).toBe('a\r\nb\r\n');
});
