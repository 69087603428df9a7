import { expect, it } from 'vitest';
import { type Usage, UsageError, parseArguments } from './command.ts';

const usage: Usage = {
  usage: 'try [FILE]',
  about: '',
  flags: { seed: 'a whole number', user: 'a name', json: true, i: true },
};
const parse = (line: string) => parseArguments(usage, line.split(' '));

it.each([
  ['--seed 3', { seed: '3' }],
  ['--seed=3', { seed: '3' }],
  ['--seed=', { seed: '' }],
  ['--user=a=b', { user: 'a=b' }],
  ['--seed -1', { seed: '-1' }],
  ['--user -json', { user: '-json' }],
  ['--user -- -i', { user: '--', i: true }],
  ['--json -i', { json: true, i: true }],
])('parses the flags of "%s"', (line, flags) => {
  expect(parse(line)).toMatchObject({ positional: [], rest: [] });
  expect(parse(line).flags).toEqual(flags);
});

it('keeps positional arguments, repeated flags and everything after --', () => {
  expect(parse('a --user x - --json b --user y -- ls -l --seed')).toEqual({
    positional: ['a', '-', 'b'],
    flags: { user: 'y', json: true },
    values: { user: ['x', 'y'] },
    rest: ['ls', '-l', '--seed'],
  });
});

it.each([
  ['-frob=1', 'unknown flag -frob=1\nusage: kubarium try [FILE]'],
  ['-seed 3', 'unknown flag -seed\nusage: kubarium try [FILE]'],
  ['--constructor', 'unknown flag --constructor\nusage: kubarium try [FILE]'],
  ['--seed', '--seed needs a value: a whole number'],
])('rejects "%s"', (line, message) => {
  expect(() => parse(line)).toThrow(new UsageError(message));
});
