import { expect, it } from 'vitest';
import { type FlagList, parseCommandLine } from './command-line.ts';

const list: FlagList = {
  common: 'bool profiling\nlist plugins',
  all: () => 'duration sync-period',
};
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
