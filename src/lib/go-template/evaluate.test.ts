/** The values, errors, effects and costs of pipelines. The tables are not recordings of Go. */
import { expect, it } from 'vitest';
import { LimitError, Nesting, StepBudget } from '../../kernel/limits.ts';
import { builtins } from './builtins.ts';
import { FunctionError, TemplateError } from './errors.ts';
import { fail, fn } from './function.ts';
import { parse } from './parser.ts';
import { type Environment, execute } from './runner.ts';
import { GoStruct, stringList, stringMap, typed } from './value.ts';

const methods = {
  Get: fn('s', (key) => `got ${key}`),
  Map: fn('', () => ({ k: 'v' })),
  Bad: fn('a*', () => fail('bad')),
};
const data = {
  map: { k: 'v', none: null },
  list: ['v', null],
  texts: stringList(['v']),
  labels: stringMap({ k: 'v' }),
  struct: new GoStruct({ name: 'Thing', methods }, { Name: 'v', None: null }),
  files: typed({ Map: 'hidden', k: 'v' }, { name: 'Files', methods }),
  long: 'x'.repeat(383),
  many: Array.from({ length: 31 }, () => 'x'),
};

function run(text: string, settings: Partial<Environment> = {}) {
  const notes: string[] = [];
  const functions = {
    ...builtins,
    note: fn('s', (note) => {
      notes.push(note);
      return note;
    }),
    join: fn('ss', (a, b) => a + b),
    repeat: fn('i', (count) => 'x'.repeat(count)),
    sum: fn('si*', (label, terms) => label + terms.reduce((a, b) => a + b, 0)),
    kind: fn('a', (value) => (value === null ? 'null' : typeof value)),
    none: fn('', () => null),
    make: methods.Map,
    bad: methods.Bad,
    inner: fn('s', render),
  };
  const environment: Environment = {
    functions,
    findTemplate: () => undefined,
    missingKey: 'invalid',
    nesting: new Nesting(),
    budget: new StepBudget(1_000),
    ...settings,
  };
  function render(source: string): string {
    return execute(parse({ name: 't', text: source }, functions).get('t')!, data, environment);
  }
  try {
    return { result: render(text), notes, steps: environment.budget.spent };
  } catch (error) {
    if (!(error instanceof TemplateError || error instanceof LimitError)) throw error;
    const place =
      error instanceof TemplateError ? `${error.location} <${error.executing?.source}> ` : '';
    return { result: place + error.message, notes, steps: environment.budget.spent, error };
  }
}

const modes = ['invalid', 'zero', 'error'] as const;

// oxfmt-ignore
it.each([
  ['{{"a" | join "b" | join "c"}}', 'cba'],
  ['{{3 | sum "n" 1 2}}', 'n6'],
  ['{{sum "n"}}', 'n0'],
  ['{{make.k}}', 'v'],
  ['{{.struct.Map.k}}', 'v'],
  ['{{"k" | .struct.Get}}', 'got k'],
  ['{{.files.Map}}', 'map[k:v]'],
  ['{{.files.k}}', 'v'],
  ['{{.struct.Name}}', 'v'],
  ['{{.map.constructor}}', '<no value>'],
  ['{{kind .map.none}}', 'null'],
  ['{{kind none}}', 'null'],
  ['{{kind nil}}', 'null'],
  ['{{kind (none)}}', 'undefined'],
  ['{{.map.none | kind}}', 'undefined'],
  ['{{$x := none}}{{kind $x}}', 'undefined'],
  ['{{$x := 1}}{{if 1}}{{$x = 2}}{{end}}{{$x}}', '2'],
  ['{{$x := 1}}{{if 1}}{{$x := 2}}{{end}}{{$x}}', '1'],
  ['{{print ($x := 1) $x}}', '1 1'],
  ['{{range $i, $x := 0 | and nil}}{{else}}{{$i}}{{$x}}{{end}}', '<no value><no value>'],
  ['{{$x = print 1}}', 't:1:13 <1> undefined variable: $x'],
  ['{{$x := $x}}', 't:1:8 <$x> undefined variable: $x'],
  ['{{$x := $x.a}}', 't:1:10 <$x.a> undefined variable: $x'],
  ['{{nil}}', 't:1:2 <nil> nil is not a command'],
  ['{{nil 1}}', "t:1:2 <nil> can't give argument to non-function nil"],
  ['{{1 2}}', "t:1:2 <1> can't give argument to non-function 1"],
  ['{{. 1}}', "t:1:2 <.> can't give argument to non-function ."],
  ['{{1 | $}}', "t:1:6 <$> can't give argument to non-function $"],
  ['{{print 1 | (2)}}', "t:1:8 <1> can't give argument to non-function 2"],
  ['{{.map.k}}{{(bad) 2}}', "t:1:6 <.map.k> can't give argument to non-function bad"],
  ['{{.map.k 1}}', 't:1:6 <.map.k> k is not a method but has arguments'],
  ['{{1 | .map.lost}}', 't:1:10 <.map.lost> lost is not a method but has arguments'],
  ['{{.struct.Name (bad)}}',
    't:1:9 <.struct.Name> Name has arguments but cannot be invoked as function'],
  ['{{.struct.Lost 1}}', "t:1:9 <.struct.Lost> can't evaluate field Lost in type interface {}"],
  ['{{.struct.toString}}',
    "t:1:9 <.struct.toString> can't evaluate field toString in type interface {}"],
  ['{{.lost.x (bad)}}', '<no value>'],
  ['{{make.k 1}}', 't:1:2 <make> k is not a method but has arguments'],
  ['{{join.k "a" "b"}}', 't:1:2 <join> wrong number of args for join: want 2 got 0'],
  ['{{.map.k.x}}', "t:1:6 <.map.k.x> can't evaluate field x in type interface {}"],
  ['{{.list.x}}', "t:1:7 <.list.x> can't evaluate field x in type interface {}"],
  ['{{.labels.k.x}}', "t:1:9 <.labels.k.x> can't evaluate field x in type string"],
  ['{{.struct.Name.x}}', "t:1:9 <.struct.Name.x> can't evaluate field x in type string"],
  ['{{(.map.k).x}}', "t:1:7 <.map.k> can't evaluate field x in type string"],
  ['{{(print 1).x}}', "t:1:9 <1> can't evaluate field x in type string"],
  ['{{make.k.x}}', "t:1:2 <make> can't evaluate field x in type interface {}"],
  ['{{range .list}}{{.x}}{{end}}', "t:1:17 <.x> can't evaluate field x in type interface {}"],
  ['{{range $v := .list}}{{$v.x}}{{end}}',
    "t:1:25 <$v.x> can't evaluate field x in type interface {}"],
  ['{{range .texts}}{{.x}}{{end}}', "t:1:18 <.x> can't evaluate field x in type string"],
  ['{{range $v := .list}}{{$v = $v}}{{$v.x}}{{end}}',
    "t:1:36 <$v.x> can't evaluate field x in type string"],
  ['{{with .map.k}}{{.x}}{{end}}', "t:1:17 <.x> can't evaluate field x in type string"],
  ['{{join (bad)}}', 't:1:2 <join> wrong number of args for join: want 2 got 1'],
  ['{{1 | join 2 3}}', 't:1:6 <join> wrong number of args for join: want 2 got 3'],
  ['{{sum}}', 't:1:2 <sum> wrong number of args for sum: want at least 1 got 0'],
  ['{{and}}', 't:1:2 <and> wrong number of args for and: want at least 1 got 0'],
  ['{{print join}}', 't:1:8 <join> wrong number of args for join: want 2 got 0'],
  ['{{.struct.Get}}', 't:1:9 <.struct.Get> wrong number of args for Get: want 1 got 0'],
  ['{{.struct.Get.x "k"}}', 't:1:9 <.struct.Get.x> wrong number of args for Get: want 1 got 0'],
  ['{{join 1 (bad)}}', 't:1:7 <1> expected string; found 1'],
  ['{{join (bad) 1}}', 't:1:8 <bad> error calling bad: bad'],
  ['{{join nil "a"}}', 't:1:7 <nil> cannot assign nil to string'],
  ['{{join .lost "a"}}', 't:1:7 <.lost> invalid value; expected string'],
  ['{{join .map.none "a"}}',
    't:1:11 <.map.none> wrong type for value; expected string; got interface {}'],
  ['{{join (len "a") "a"}}', 't:1:12 <"a"> wrong type for value; expected string; got int'],
  ['{{1 | join "a"}}', 't:1:11 <"a"> wrong type for value; expected string; got int'],
  ['{{1 | note}}', 't:1:6 <note> wrong type for value; expected string; got int'],
  ['{{sum "n" 1 "x"}}', 't:1:12 <"x"> expected integer; found "x"'],
  ['{{bad 1  2}}', 't:1:2 <bad 1 2> error calling bad: bad'],
  ['{{1 | bad}}', 't:1:6 <bad> error calling bad: bad'],
  ['{{print bad}}', 't:1:8 <bad> error calling bad: bad'],
  ['{{bad.x 1}}', 't:1:2 <bad> error calling bad: bad'],
  ['{{.struct.Bad 1}}', 't:1:9 <.struct.Bad> error calling Bad: bad'],
  ['{{print .struct.Bad}}', 't:1:15 <.struct.Bad> error calling Bad: bad'],
  ['{{(.struct).Bad 1}}', 't:1:11 <(.struct).Bad> error calling Bad: bad'],
  ['{{(.struct).Bad.x}}', 't:1:3 <.struct> error calling Bad: bad'],
  ['{{print (bad 1)}}', 't:1:9 <bad 1> error calling bad: bad'],
  ['{{inner "{{bad}}"}}',
    't:1:2 <inner "{{bad}}"> error calling inner: template: t:1:2: executing "t" at <bad>: error calling bad: bad'],
  ['{{inner "{{"}}', 't:1:2 <inner "{{"> error calling inner: template: t:1: unclosed action'],
  ['{{range print 1 2}}{{end}}', "t:1:16 <2> range can't iterate over 1 2"],
  ['{{and 1 0 (bad)}}', '0'],
  ['{{and 1 2}}', '2'],
  ['{{or 0 ""}}', ''],
  ['{{2 | or 0}}', '2'],
  ['{{2 | or 1}}', '1'],
  ['{{bad | or 1}}', 't:1:2 <bad> error calling bad: bad'],
  ['{{repeat 32000001}}', "exceeds Kubarium's limit of 32,000,000 characters in one value"],
  ['{{inner "{{repeat 200000}}"}}', "exceeds Kubarium's limit of 1,000 steps in one computation"],
])('%s gives %s', (text, expected) => {
  expect(run(text).result).toEqual(expected);
});

// oxfmt-ignore
it.each([
  ['{{kind .lost}}', ['undefined', 'null', 't:1:7 <.lost> map has no entry for key "lost"']],
  ['{{kind .labels.lost}}',
    ['undefined', 'string', 't:1:14 <.labels.lost> map has no entry for key "lost"']],
  ['{{.lost.x}}',
    ['<no value>', 't:1:7 <.lost.x> nil pointer evaluating interface {}.x', 't:1:7 <.lost.x> map has no entry for key "lost"']],
  ['{{.map.none.x}}',
    ['<no value>', 't:1:6 <.map.none.x> nil pointer evaluating interface {}.x', '<no value>']],
  ['{{(.map.none).x}}', ['<no value>', '<no value>', '<no value>']],
  ['{{.struct.None.x 1}}',
    ['<no value>', 't:1:9 <.struct.None.x> nil pointer evaluating interface {}.x', '<no value>']],
])('%s depends on the option missingkey', (text, expected) => {
  expect(modes.map((missingKey) => run(text, { missingKey }).result)).toEqual(expected);
});

// oxfmt-ignore
it.each([
  ['{{note "a" | print (note "b") (note "c")}}', ['a', 'b', 'c']],
  ['{{note "a" | join}}', ['a']],
  ['{{join (note "a")}}', []],
  ['{{join 1 (note "a")}}', []],
  ['{{join (note "a") 1}}', ['a']],
  ['{{note "a" | $}}', ['a']],
  ['{{note "a" | or (note "b") (note "c")}}', ['a', 'b']],
  ['{{$x = note "a"}}', ['a']],
  ['{{.lost.x (note "a")}}', []],
  ['{{if 0}}{{join}}{{nil}}{{end}}{{note "a"}}', ['a']],
])('%s makes the calls %j', (text, expected) => {
  expect(run(text).notes).toEqual(expected);
});

// oxfmt-ignore
it.each([
  ['{{1}}', 3],
  ['{{.long}}', 3],
  ['{{((1))}}', 5],
  ['{{1 | not | not}}', 5],
  ['{{print make make}}', 3],
  ['{{len .long}}', 5],
  ['{{len .many}}', 6],
  ['{{len .map}}', 3],
  ['{{print .long}}', 7],
  ['{{.long | print | len}}', 11],
  ['{{.struct.Get .long}}', 8],
  ['{{or .long 1}}', 3],
  ['{{and .long 0}}', 5],
  ['{{and 1 .long}}', 7],
  ['{{.long | or 0}}', 4],
  ['{{bad | not | not}}', 5],
  ['{{bad .long}}', 5],
  ['{{join .long .many}}', 5],
])('%s costs %i steps', (text, expected) => {
  expect(run(text).steps).toEqual(expected);
});

// oxfmt-ignore
it.each([
  ['{{note "a" | not | not}}', 4, []],
  ['{{note "a" | not | not}}', 5, ['a']],
  ['{{print .long (note "a")}}', 5, []],
  ['{{print .long (note "a")}}', 6, ['a']],
])('%s with %i steps makes the calls %j', (text, steps, expected) => {
  expect(run(text, { budget: new StepBudget(steps) }).notes).toEqual(expected);
});

// oxfmt-ignore
it.each([
  ['{{1}}', 1, "exceeds Kubarium's limit of 1 levels of nesting"],
  ['{{print make.k | len}}{{2}}', 2, '12'],
  ['{{print (1) (2)}}', 3, '1 2'],
  ['{{((1))}}', 3, "exceeds Kubarium's limit of 3 levels of nesting"],
  ['{{inner "{{1}}"}}', 3, "exceeds Kubarium's limit of 3 levels of nesting"],
  ['{{inner "{{1}}"}}', 4, '1'],
])('%s with %i levels gives %s', (text, levels, expected) => {
  expect(run(text, { nesting: new Nesting(levels) }).result).toEqual(expected);
});

it('reports the steps if a pipeline exceeds both limits', () => {
  expect(run('{{1}}', { nesting: new Nesting(1), budget: new StepBudget(2) }).result).toContain(
    '2 steps',
  );
});

it("keeps a function's error as the cause", () => {
  const { error } = run('{{inner "{{bad}}"}}');
  expect(error?.cause).toBeInstanceOf(TemplateError);
  expect(error?.cause).toHaveProperty('cause', expect.any(FunctionError));
});

it("uses the run's functions, and does not count a piped value in 'at least'", () => {
  const functions = { sum: fn('aaa*', () => '') };
  expect(run('{{1 | sum}}', { functions }).result).toBe(
    't:1:6 <sum> wrong number of args for sum: want at least 2 got 0',
  );
});

it('runs one parsed template with functions of different signatures', () => {
  const template = parse({ name: 't', text: '{{f "a"}}' }, { f: methods.Get }).get('t');
  const results = [methods.Get, methods.Map, fn('s*', (all) => all)].map(
    (f) => run('{{template "t"}}', { functions: { f }, findTemplate: () => template }).result,
  );
  expect(results).toEqual(['got a', 't:1:2 <f> wrong number of args for f: want 0 got 1', '[a]']);
});
