import { expect, it } from 'vitest';
import { consoleRowsFor } from './console-rows.ts';

const prompt = 'learner@laptop:~$ ';
const command = (lines) => `${prompt}kubectl get pods\n${'row\n'.repeat(lines)}`;

it.each([
  ['an empty console', prompt, 3],
  ['a table with a header and three rows', command(20) + command(4) + prompt, 6],
  ['a short answer after a long one', command(20) + command(1) + prompt, 3],
  ['a long answer', command(20) + prompt, 8],
])('makes room for %s', (_, transcript, rows) => {
  expect(consoleRowsFor(transcript)).toBe(rows);
});
