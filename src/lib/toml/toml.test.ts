import { expect, test } from 'vitest';
import { TomlError, parseToml } from './parse.ts';
import { printToml } from './print.ts';

function read(text: string): unknown {
  const parsed = parseToml(text);
  if (!(parsed instanceof TomlError)) return JSON.parse(JSON.stringify(parsed.table));
  return `${parsed.position.row}:${parsed.position.column} ${parsed.message}`;
}

test.each([
  ['a = 1_000 # note\r\nb.c = \'x\\n\'\nd = "\\u00e9\\t"', { a: 1000, b: { c: 'x\\n' }, d: 'é\t' }],
  [
    '[p."io.x".r]\nk = [\n  "a", # one\n  "b",\n]\n[p]\nv = 0.5',
    { p: { 'io.x': { r: { k: ['a', 'b'] } }, v: 0.5 } },
  ],
  [
    '[[u]]\na = {b = true}\n[[u]]\n[u.t]\ns = """\nx\ny"""',
    { u: [{ a: { b: true } }, { t: { s: 'x\ny' } }] },
  ],
  ['[a]\n[b]\n  [a]', '3:4 toml: table a already exists'],
  ['a = 1\na = 2', '2:1 toml: key a is already defined'],
  ['a = 1\n[a]', '2:2 toml: key a should be a table, not a value'],
  ['a = True', '1:5 toml: incomplete number'],
  ['a = ture', "1:5 toml: expected 'true'"],
  ['a = "x\n', '1:7 toml: basic strings cannot have new lines'],
  ['a = ["x" "y"]', '1:10 toml: array elements must be separated by commas'],
  ['a = 1 b', "1:7 toml: expected newline but got U+0062 'b'"],
  ['a: 1', '1:2 toml: expected character ='],
  ['[a\n', '1:3 toml: expected character ]'],
  [`a = ${'['.repeat(5000)}`, '1:105 toml: value is nested too deeply'],
])('parses document %#, or reports its first error', (text, result) => {
  expect(read(text)).toEqual(result);
});

test.each([
  [1, 'a = 1\nz = "x"\n\n[p]\n\n  [p."io.x"]\n    k = ["a", "b"]\n'],
  [2, "z = 'x'\na = 1\n\n[p]\n  [p.'io.x']\n    k = ['a', 'b']\n"],
] as const)('prints as go-toml %i does', (library, text) => {
  expect(printToml({ z: 'x', p: { 'io.x': { k: ['a', 'b'] } }, a: 1 }, library)).toBe(text);
});
