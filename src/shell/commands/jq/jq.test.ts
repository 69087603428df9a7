import { expect, it } from 'vitest';
import type { Json } from '../../../lib/json.ts';
import { JqInterpreter } from './run.ts';
import { parseFilter } from './parser.ts';
import { JqError } from './values.ts';

const pods = {
  items: [
    {
      metadata: { name: 'web', labels: { app: 'web' } },
      spec: { node: 'n1', containers: [{ image: 'nginx' }, { image: 'busybox' }] },
      status: { phase: 'Running', restarts: 3 },
    },
    {
      metadata: { name: 'db' },
      spec: { node: 'n2', containers: [{ image: 'postgres' }] },
      status: { phase: 'Pending' },
    },
  ],
} as unknown as Json;

function results(filter: string, input: Json): readonly Json[] {
  const runner = new JqInterpreter({ env: {}, nowMs: 0, next: () => undefined });
  try {
    return [...runner.results(parseFilter(filter), input, undefined)];
  } catch (problem) {
    if (problem instanceof JqError) return [problem.message];
    throw problem;
  }
}

// The expected results are from the real jq 1.6.
it.each<readonly [string, readonly unknown[]]>([
  ['.items[] | select(.status.phase == "Running").metadata.name', ['web']],
  [
    '.items[] | "\\(.metadata.name): \\(.status.phase | ascii_downcase)"',
    ['web: running', 'db: pending'],
  ],
  ['[.items[].spec.containers | length] | add', [3]],
  ['.items | group_by(.spec.node) | map({(.[0].spec.node): length}) | add', [{ n1: 1, n2: 1 }]],
  ['.items | sort_by(.metadata.name) | .[0].metadata.name', ['db']],
  ['.items[] | [.metadata.name, .status.restarts // 0] | @tsv', ['web\t3', 'db\t0']],
  ['[.. | .image? // empty] | join(",")', ['nginx,busybox,postgres']],
  ['.items[0].metadata | del(.labels)', [{ name: 'web' }]],
  ['.items[0].status | with_entries(.value |= tostring)', [{ phase: 'Running', restarts: '3' }]],
  [
    '.items[0].spec.containers[0].image |= sub("ng"; "N") | .items[0].spec.containers[0]',
    [{ image: 'Ninx' }],
  ],
  ['reduce .items[] as $i ({}; .[$i.metadata.name] = $i.spec.node)', [{ web: 'n1', db: 'n2' }]],
  ['[.items[].metadata.labels.app?]', [['web', null]]],
  ['def twice(f): f | f; [1, 2] | map(twice(. * 3))', [[9, 18]]],
  ['if (.items | length) > 5 then "many" elif true then "few" else empty end', ['few']],
  ['"YWJj" | @base64d, (@base64d | @base64)', ['abc', 'YWJj']],
  ['try error("x") catch ("caught " + .)', ['caught x']],
  ['[range(5)] | .[1:3], .[-2:], (map(. * 2) | max)', [[1, 2], [3, 4], 8]],
  ['"a-b_c" | test("^a"), gsub("[-_]"; " "), (capture("(?<x>[a-z])-") | .x)', [true, 'a b c', 'a']],
  ['.items.name', ['Cannot index array with string "name"']],
  ['.items[0] as {$metadata, status: {phase: $p}} | [$metadata.name, $p]', [['web', 'Running']]],
  [
    '[1, null, "a", [], {}] | [.[] | scalars], [.[] | iterables], [.[] | values]',
    [
      [1, null, 'a'],
      [[], {}],
      [1, 'a', [], {}],
    ],
  ],
  [
    '{a: 1, b: 2} | map_values(. + 1), (to_entries | from_entries), map_values(select(. > 1))',
    [{ a: 2, b: 3 }, { a: 1, b: 2 }, { b: 2 }],
  ],
  ['[{name: "a", value: false}] | from_entries', [{ a: false }]],
  [
    '[{a: 2, b: 1}, {a: 1}, {a: 2}] | min_by(.a), max_by(.a), unique_by(.a), sort_by(.a, .b)',
    [{ a: 1 }, { a: 2 }, [{ a: 1 }, { a: 2, b: 1 }], [{ a: 1 }, { a: 2 }, { a: 2, b: 1 }]],
  ],
  ['[] | min, any, all', [null, false, true]],
  ['[{}, "a"] | all(.a)', [false]],
  [
    '{a: [1, null], b: {c: "d"}} | [paths], [leaf_paths], [paths(type == "string")]',
    [
      [['a'], ['a', 0], ['a', 1], ['b'], ['b', 'c']],
      [
        ['a', 0],
        ['b', 'c'],
      ],
      [['b', 'c']],
    ],
  ],
  [
    '[1, 2, 3] | del(first, last), nth(1), nth(1; .[]), last(.[]), isempty(.[])',
    [[2], 2, 2, 3, false],
  ],
  [
    '[[3, 1], {a: [2, 0]}] | walk(if type == "array" then sort else . end)',
    [[[1, 3], { a: [0, 2] }]],
  ],
  [
    '1 | [limit(3; repeat(. * 2))], [while(. < 5; . * 2)], until(. > 5; . * 2), [recurse(. + 1; . < 3)]',
    [[2, 2, 2], [1, 2, 4], 8, [1, 2]],
  ],
  [
    '[range(0, 1; 2, 3)], [range(4; 0; -2)]',
    [
      [0, 1, 0, 1, 2, 1, 1, 2],
      [4, 2],
    ],
  ],
  [
    '"a1B2" | [scan("[0-9]")], [splits("(b)"; "i")], gsub("(?<n>[0-9])"; "<\\(.n)>"), index("1")',
    [['1', '2'], ['a1', '2'], 'a<1>B<2>', 1],
  ],
  ['"a" | in({a: 1}), inside("cab"), IN("b", "a")', [true, true, true]],
  ['[{id: "a"}] | INDEX(.id, "b")', [{ a: { id: 'a' }, b: { id: 'a' } }]],
  ['86400 | todate | ., fromdate', ['1970-01-02T00:00:00Z', 86400]],
])('%s', (filter, expected) => {
  expect(results(filter, pods)).toEqual(expected);
});

it('reports a syntax error in a filter', () => {
  expect(() => parseFilter('.items[')).toThrow('syntax error, unexpected $end');
});

it('runs the condition of a loop once for each state', () => {
  let count = 0;
  const runner = new JqInterpreter({ env: {}, nowMs: 0, next: () => ++count });
  expect([...runner.results(parseFilter('until(input > 2; . + 1)'), 0, undefined)]).toEqual([2]);
});

it('counts the members that a builtin visits against the step limit', () => {
  expect(() => results('[range(3000)] as $a | [range(3000) | $a | all]', null)).toThrow('steps');
});
