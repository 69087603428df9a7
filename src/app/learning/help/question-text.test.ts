import { expect, test } from 'vitest';
import { fenced, lastCommands } from './question-text.ts';

const prompt = 'learner@laptop:~$ ';

test('keeps the last five commands, also those of inner shells, without colours', () => {
  const kept = `${prompt}b\n${prompt}ssh a\n[root@a ~]# c\nred\n/ # d\n${prompt}e\nerror`;
  const typed = `${prompt}a\nold\n${kept.replace('red', '\x1b[31mred\x1b[0m\r')}\n${prompt}\n${prompt}`;
  expect(lastCommands(typed)).toBe(kept);
  expect(lastCommands(prompt)).toBe('');
});

test('keeps the start and the end of a long output', () => {
  const lines = lastCommands(`${prompt}seq 0 99\n${[...Array(100).keys()].join('\n')}`).split('\n');
  expect([lines.length, lines[1], lines[12], lines.at(-1)]).toEqual([25, '0', '…', '99']);
});

test('output cannot end its code block', () => {
  expect(fenced('```\n# title')).toBe('````\n```\n# title\n````');
});
