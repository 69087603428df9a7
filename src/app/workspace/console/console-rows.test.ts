import { expect, it } from 'vitest';
import { audienceRowsFor, consoleRowsFor } from './console-rows.ts';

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

it.each([
  ['only the prompt before a step', command(4), { commands: 0 }, 1],
  ['a long line that is being typed', command(4), { commands: 0, typed: 100 }, 2],
  ['both commands of a step', command(4) + command(1) + command(1), { commands: 2 }, 5],
  ['the last command, if both do not fit', command(6) + command(1), { commands: 2 }, 3],
  ['an error that wraps', `${command(0)}${'x'.repeat(200)}\n`, {}, 5],
  ['the end of a long answer', command(20), {}, 8],
  ['less of it below a tall picture', command(20), { spare: 4 }, 4],
  ['three rows of it below the tallest', command(20), { spare: -2 }, 3],
])('shows the class %s', (_, transcript, room, rows) => {
  const usual = { columns: 80, commands: 1, typed: 0, spare: 20 };
  expect(audienceRowsFor(transcript + prompt, { ...usual, ...room })).toBe(rows);
});
