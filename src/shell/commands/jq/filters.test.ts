/** Typical jq queries on Pods. jq.test.ts compares with the real jq. */
import { expect, test } from 'vitest';
import type { Json } from '../../../lib/json.ts';
import { JqInterpreter } from './run.ts';
import { parseFilter } from './parser.ts';

const pods: Json = {
  items: [
    {
      metadata: { name: 'a', labels: { app: 'web' } },
      spec: { containers: [{ image: 'nginx' }, { image: 'busybox' }] },
      n: 3,
    },
    {
      metadata: { name: 'b', labels: { app: 'db' } },
      spec: { containers: [{ image: 'redis' }] },
      n: 1,
    },
    { metadata: { name: 'c' }, spec: { containers: [{ image: 'nginx' }] }, n: 2 },
  ],
};
const runner = new JqInterpreter({ env: {}, nowMs: 0, next: () => undefined });
const scope = { name: '$who', value: 'b', outer: undefined };
const all = (program: string): readonly Json[] => [
  ...runner.results(parseFilter(program), pods, scope),
];

test.each<[string, Json[]]>([
  ['.items[].metadata.name', ['a', 'b', 'c']],
  ['.items | length', [3]],
  ['.items[0].spec.containers[1].image', ['busybox']],
  ['.items[-1:][0].n', [2]],
  ['[.items[] | select(.metadata.labels.app == "web") | .metadata.name]', [['a']]],
  ['.items[] | select(.metadata.name == $who) | .n', [1]],
  ['.items | sort_by(.n) | map(.metadata.name) | join(",")', ['b,c,a']],
  ['[.items[].spec.containers[].image] | unique', [['busybox', 'nginx', 'redis']]],
  [
    '.items | group_by(.spec.containers[0].image) | map({(.[0].spec.containers[0].image): length}) | add',
    [{ nginx: 2, redis: 1 }],
  ],
  [
    '.items[] | "\\(.metadata.name): \\(.metadata.labels.app // "none")"',
    ['a: web', 'b: db', 'c: none'],
  ],
  ['.items | map(.n) | add / length', [2]],
  ['.items[0].metadata.labels | to_entries[] | "\\(.key)=\\(.value)"', ['app=web']],
  ['.items[1] | {name: .metadata.name, n}', [{ name: 'b', n: 1 }]],
  [
    'del(.items[1], .items[2]) | del(.items[0].spec, .items[0].metadata.labels)',
    [{ items: [{ metadata: { name: 'a' }, n: 3 }] }],
  ],
  ['.items[0].n |= . + 1 | .items[0].n', [4]],
  ['.items[0].n = 7 | .items[0].n', [7]],
  ['reduce .items[].n as $n (0; . + $n)', [6]],
  ['if .items | any(.n > 2) then "big" elif true then "x" else "small" end', ['big']],
  ['.nothing?, (.items | .name? // "list")', [null, 'list']],
  ['"aGk=" | @base64d', ['hi']],
  ['[.items[].metadata.name | test("^[ab]$")]', [[true, true, false]]],
  ['.items[] | [.metadata.name, .n] | @tsv', ['a\t3', 'b\t1', 'c\t2']],
  ['def twice(f): f * 2; .items[0] | twice(.n)', [6]],
  ['[..|.image? // empty]', [['nginx', 'busybox', 'redis', 'nginx']]],
  ['reduce range(50000) as $i ([]; . + [$i * 2]) | [length, last]', [[50000, 99998]]],
  ['reduce range(3) as $i ([]; . + [.])', [[[], [[]], [[], [[]]]]]],
  ['[1] as $a | [reduce (2, 3) as $i ($a; . + [$i]), $a]', [[[1, 2, 3], [1]]]],
  ['[1] as $a | reduce (2, 3) as $i ({x: $a, y: $a}; .x += [$i])', [{ x: [1, 2, 3], y: [1] }]],
  ['{k: 1, l: 2} as $a | [$a, $a, 7] | del(.[0].k, .[0].l, .[2])', [[{}, { k: 1, l: 2 }]]],
  ['try error("no") catch .', ['no']],
  ['.items | with_entries(.value |= .n)', [{ 0: 3, 1: 1, 2: 2 }]],
])('%s', (program, values) => {
  expect(all(program)).toEqual(values);
});

test.each([
  ['.items.name', 'Cannot index array with string "name"'],
  ['.items[] | .n.x', 'Cannot index number with string "x"'],
  ['{} + 1', 'object ({}) and number (1) cannot be added'],
  ['.items[', 'syntax error'],
  ['nothing', 'nothing/0'],
])('%s throws an error', (program, message) => {
  expect(() => all(program)).toThrow(message);
});
