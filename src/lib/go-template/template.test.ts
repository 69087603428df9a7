import { expect, it } from 'vitest';
import { TemplateError, TemplateRunner, parseTemplate } from './index.ts';

function render(text: string): string {
  try {
    return new TemplateRunner(parseTemplate(text, 't'), true).run({ a: { b: 1 } });
  } catch (error) {
    if (!(error instanceof TemplateError)) throw error;
    return `${error.location} <${error.executing?.source ?? ''}> ${error.message}`;
  }
}

it.each([
  ['a {{- /* c */ -}} b{{.a|}}', 'abmap[b:1]'],
  ['{{if 0}}a{{else if $x := 0}}b{{else}}{{$x}}{{end}}', '0'],
  ['{{range 3}}{{.}}{{range 0}}{{else}}{{break}}{{end}}{{end}}', '0'],
  ['{{or 1 (len 1)}} {{index "é" 1}} {{slice "abc" 1 2}}', '1 169 b'],
  ['{{(.a).b.c}}', "t:1:3 <.a> can't evaluate field c in type interface {}"],
  ['{{len  .a.b}}', 't:1:2 <len .a.b> error calling len: len of type int64'],
  ['{{(1) 2}}', "t:1:0 <.> can't give argument to non-function 1"],
  ['{{.a-b}}', "t:1 <> bad character U+002D '-'"],
  ['{{if 1}}{{else with 1}}', 't:1 <> unexpected <with> in input'],
  ['{{if $x := 1}}{{end}}{{$x}}', 't:1 <> undefined variable "$x"'],
  ['{{.a\n', 't:2 <> unclosed action started at t:1'],
])('%j gives %s', (text, expected) => expect(render(text)).toBe(expected));
