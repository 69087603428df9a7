import { expect, it } from 'vitest';
import { componentFlags, parseCommandLine } from './command-line.ts';

const list = componentFlags('component', {
  simulated: 'bool profiling\nlist plugins',
  notSimulated: 'duration sync-period',
});
const parse = (line: string) => parseCommandLine(['component', ...line.split(' ')], list);

it('parses common, rare and global flags, and joins repeated lists', () => {
  const flags = parse(
    '--profiling --plugins=a --plugins b --sync_period 1s --feature-gates=X=true -v 2',
  );
  expect(flags).toEqual(
    new Map([
      ['profiling', 'true'],
      ['plugins', 'a,b'],
      ['sync-period', '1s'],
      ['feature-gates', 'X=true'],
      ['v', '2'],
    ]),
  );
});

it.each([
  ['--no_such', 'unknown flag: --no_such'],
  ['-x', "unknown shorthand flag: 'x' in -x"],
  ['--plugins', 'flag needs an argument: --plugins'],
  ['--profiling false --no-such', 'unknown command false'],
  [
    '--v=high',
    'invalid argument "high" for "--v" flag: strconv.ParseInt: parsing "high": invalid syntax',
  ],
])('rejects "%s"', (line, message) => {
  expect(parse(line)).toBe(message);
});
