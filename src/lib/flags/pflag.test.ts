import { expect, it } from 'vitest';
import { type FlagSet, flagValueError, scanFlags } from './pflag.ts';

const flags: FlagSet = {
  lookup: (name) => ({ 'all-names': { bare: 'true' }, output: {} })[name],
  nameOfShorthand: (letter) => ({ A: 'all-names', o: 'output' })[letter],
};

const scan = (line: string): string[] =>
  scanFlags(line.split(' '), flags).map((token) => {
    if (token.kind === 'flag') return `${token.name}=${token.text}`;
    if (token.kind === 'argument') return `<${token.text}>`;
    return token.kind === 'error' ? token.message : '--';
  });

it.each([
  ['a --output wide - --all_names b', ['<a>', 'output=wide', '<->', 'all-names=true', '<b>']],
  ['--output= --all-names=false', ['output=', 'all-names=false']],
  ['-Aowide -o=json -o -A', ['all-names=true', 'output=wide', 'output=json', 'output=-A']],
  ['-A -- -o --', ['all-names=true', '--', '<-o>', '<-->']],
  ['--frob a', ['unknown flag: --frob', '<a>']],
  ['-Ax', ['all-names=true', "unknown shorthand flag: 'x' in -Ax"]],
  ['--=3', ['bad flag syntax: --=3']],
  ['--output', ['flag needs an argument: --output']],
  ['-o', ["flag needs an argument: 'o' in -o"]],
])('scans "%s"', (line, tokens) => {
  expect(scan(line)).toEqual(tokens);
});

it.each([
  ['bool', 'T', 'yes', 'strconv.ParseBool: parsing "yes": invalid syntax'],
  [
    'int',
    '-3',
    '9223372036854775808',
    'strconv.ParseInt: parsing "9223372036854775808": value out of range',
  ],
  ['float', '0.5', '', 'strconv.ParseFloat: parsing "": invalid syntax'],
  ['duration', '1m30s', '90', 'time: missing unit in duration "90"'],
  ['ip', '::1', 'localhost', 'failed to parse IP: "localhost"'],
])('validates a value of type %s', (type, valid, invalid, error) => {
  expect(flagValueError(type, valid)).toBeUndefined();
  expect(flagValueError(type, invalid)).toBe(error);
});
