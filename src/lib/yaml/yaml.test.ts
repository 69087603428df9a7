import { describe, expect, it } from 'vitest';
import { readYaml } from './index.ts';

const errorOf = (text: string): string => {
  try {
    return `read as ${JSON.stringify(readYaml(text))}`;
  } catch (problem) {
    return (problem as Error).message;
  }
};

describe('parses values as kubectl does', () => {
  // The expected values come from the real kubectl.
  it.each<[string, unknown]>([
    ['Yes', true],
    ['0755', 493],
    ['0o17', 15],
    ['0899', 899],
    ['-0x10', -16],
    ['0b11', 3],
    ['2_500', 2500],
    ['2_500.5', 2500.5],
    ['.25', 0.25],
    ['6e2', 600],
    ['6e999', '6e999'],
    ['18:30', '18:30'],
    ['2031-12-31', '2031-12-31'],
    ['~', null],
    ['', null],
    ['!!str 5', '5'],
    ['!!binary a3ViZQ==', 'kube'],
    ['!mine {b: [c]}', { b: ['c'] }],
    ['{b:1, "c":2}', { 'b:1': null, c: 2 }],
    ['{\tb: 1,\n\tc: 2\n }', { b: 1, c: 2 }],
    ['[http://x.y/z, {1.0: no}]', ['http://x.y/z', { 1: false }]],
    ['one\n  two\n\n  three # four', 'one two\nthree'],
    ['|-\n   one\n    two\n\n', 'one\n two'],
    ['>+\n  one\n  two\n\n  three\n\n', 'one two\nthree\n\n\n'],
    ["'it''s'", "it's"],
    ['"\\u263a\\x41 \\\n   b"', '☺A b'],
    ['&x {b: 1}\nc: {b: 0, <<: *x, d: 2}', { b: 1 }],
    ['\n- b\n-  - c\n   - d', ['b', ['c', 'd']]],
    ['\n  ? b\n  : c\n  d: &e e\n  f: *e', { b: 'c', d: 'e', f: 'e' }],
  ])('a: %j', (text, value) => {
    expect(readYaml(`a: ${text}\n`)).toMatchObject({ a: value });
  });

  it('a merge overrides earlier keys, and the first of several merged maps wins', () => {
    const text = 'x: &x {k: 1}\ny: &y {k: 2, l: 2}\nz: {k: 0, <<: [*x, *y]}';
    expect(readYaml(text)).toMatchObject({ z: { k: 1, l: 2 } });
  });
});

describe("rejects invalid YAML with kubectl's messages", () => {
  it.each([
    [
      '{{ .Values.a }}',
      'invalid map key: map[interface {}]interface {}{".Values.a":interface {}(nil)}',
    ],
    ['*/5 * * * *', 'line 2: did not find expected alphabetic or numeric character'],
    ['"\\s"', 'line 2: found unknown escape character'],
    ['- b', 'line 2: block sequence entries are not allowed in this context'],
    ['"b" c', 'line 1: did not find expected key'],
    ["'b's", 'line 1: did not find expected key'],
    ['"b', 'line 3: found unexpected end of stream'],
    ['b: c', 'line 2: mapping values are not allowed in this context'],
    ['@b', 'line 2: found character that cannot start any token'],
    ['\n\tb: c', 'line 3: found character that cannot start any token'],
    ['\u00a0b\nc:\u00a0d', "line 4: could not find expected ':'"],
    ['[b, c', "line 2: did not find expected ',' or ']'"],
    ['{b: c]', "line 1: did not find expected ',' or '}'"],
    ['*b', "unknown anchor 'b' referenced"],
    ['&b [*b]', "anchor 'b' value contains itself"],
    ['!!int b', 'cannot decode !!str `b` as a !!int'],
    ['b\u0001', 'control characters are not allowed'],
    ['|\n   b\n\tc', 'line 4: found a tab character where an indentation space is expected'],
  ])('a: %j', (text, problem) => {
    expect(errorOf(`first: 1\na: ${text}\n`)).toBe(`yaml: ${problem}`);
  });

  it.each([
    ['a: .inf', 'json: unsupported value: +Inf'],
    ['~: b', 'unsupported map key of type: %!s(<nil>), key: <nil>, value: "b"'],
    ['%YAML 1.2\n---\na: 1', 'yaml: found incompatible YAML document'],
    ['a: 1\nb', "yaml: line 3: could not find expected ':'"],
    ['a: 1\n"b"\n"c', "yaml: line 3: could not find expected ':'"],
    ['a:\n  - x\n  b: 1', "yaml: line 2: did not find expected '-' indicator"],
    ['a: 1\n\tb: 1', 'yaml: line 2: found a tab character that violates indentation'],
    ['a: "b\n---\n"', 'yaml: line 2: found unexpected document indicator'],
    ['a: !e!b c', 'yaml: found undefined tag handle'],
    ['<<: [a]', 'yaml: map merge requires map or sequence of maps as the value'],
  ])('%j', (text, problem) => {
    expect(errorOf(text)).toBe(problem);
  });

  it('rejects aliases that expand to billions of nodes', () => {
    const lines = Array.from({ length: 9 }, (_, i) => {
      const inner = i === 0 ? 'x' : `*a${i - 1}`;
      return `a${i}: &a${i} [${Array.from({ length: 10 }, () => inner).join(', ')}]`;
    });
    expect(errorOf(lines.join('\n'))).toBe('yaml: document contains excessive aliasing');
  });
});

it('reads a line of two million words', () => {
  expect(readYaml('x '.repeat(2_000_000))).toHaveLength(3_999_999);
});

it('skips two million comment lines', () => {
  expect(readYaml(`${'#\n'.repeat(2_000_000)}a`)).toBe('a');
});
