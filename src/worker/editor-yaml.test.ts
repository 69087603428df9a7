import { Composer, Parser } from 'yaml';
import { afterAll, describe, expect, it } from 'vitest';
import { decodeYaml } from '../programs/kubectl/manifest/decode.ts';

// The module changes the YAML library, which later test files in this process share.
const { compose } = Composer.prototype;
await import('./editor-yaml.ts');
afterAll(() => {
  Composer.prototype.compose = compose;
});

/** Parses a text the way the language server does. */
function documentsIn(text: string) {
  const composer = new Composer({ strict: false, customTags: [], version: '1.2' });
  return [...composer.compose(new Parser().parse(text), true, text.length)];
}

const read = (text: string): unknown => documentsIn(text)[0]?.toJS();

describe("the editor's YAML", () => {
  it.each([
    ['yes', true],
    ['off', false],
    ['0777', 511],
    ['1:30', '1:30'],
    ['2026-01-31', '2026-01-31'],
    ['"yes"', 'yes'],
    ['8080', 8080],
    ['1_000', 1000],
    ['0b101', 5],
    ['~', null],
  ])('parses %s as kubectl does', (text, value) => {
    expect(read(`a: ${text}`)).toEqual({ a: value });
    expect(decodeYaml(`a: ${text}`).value).toEqual({ a: value });
  });

  it.each([
    ['a: 1\nb: c: d', /^2: mapping values are not allowed in this context/],
    ['a:\n\tb: 1', /^2: found character that cannot start any token \(Tabs are not/],
    ['a: 1\n---\nb: 1\nreplicas: {{ .Values.replicas }}', /^3: invalid map key/],
    ['a: 1\n---\nb: 1\nc: */5 * * * *', /^4: did not find expected alphabetic or numeric/],
    ['a: .inf', /^1: json: unsupported value: \+Inf$/],
    ['a: {\n\tb: 1\n}', /^$/],
    ['a: 1\na: 2', /^$/],
  ])("reports kubectl's error, if any, for %j", (text, expected) => {
    const errors = documentsIn(text).flatMap((document) => document.errors);
    const lineOf = (at: number) => text.slice(0, at).split('\n').length;
    expect(errors.map(({ pos, message }) => `${lineOf(pos[0])}: ${message}`).join()).toMatch(
      expected,
    );
  });
});
