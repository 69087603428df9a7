/**
 * `yq` prints the same as mikefarah/yq 4.53.2, as recorded in `yq.txt`. `REWRITE=1` records it again
 * with the `yq` in the PATH.
 */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, test } from 'vitest';
import { executable } from '../../src/host/index.ts';
import { standaloneMachine } from '../../src/host/testing.ts';
import { yq } from '../../src/programs/yq/index.ts';
import { commands } from '../../src/shell/commands/index.ts';
import { singleQuoted } from '../../src/shell/expansion/expand.ts';
import { shell } from '../../src/shell/shell.ts';
import { Collector } from '../../src/shell/streams/streams.ts';
import { isRewriting } from '../rewriting.ts';
import { files } from './files.ts';

const record = path.join(import.meta.dirname, 'yq.txt');
const programs = new Map([shell('bash'), yq, ...commands].map((one) => [one.name, one]));

const scriptOf = (line: string): string =>
  `{ bash -c ${singleQuoted(line)} </dev/null; echo "[$?]"; } 2>&1 | cat`;

function real(line: string): string {
  const cwd = mkdtempSync(path.join(tmpdir(), 'yq-'));
  for (const [name, text] of Object.entries(files)) writeFileSync(path.join(cwd, name), text);
  const printed = execFileSync('bash', ['--norc', '-c', scriptOf(line)], { cwd, encoding: 'utf8' });
  rmSync(cwd, { recursive: true });
  return printed;
}

function ours(line: string): string {
  const { shard, machine } = standaloneMachine(
    Object.fromEntries([
      ...[...programs.keys()].map((name) => [`/usr/bin/${name}`, executable(name)] as const),
      ...Object.entries(files).map(([name, text]) => [`/root/${name}`, text] as const),
    ]),
  );
  machine.programs = programs;
  const stdout = new Collector();
  const args = ['bash', '-c', scriptOf(line)];
  machine.spawn({ program: shell('bash'), args, cwd: '/root', env: { PATH: '/usr/bin' }, stdout });
  shard.runUntil(60_000);
  return stdout.text;
}

const cases = readFileSync(record, 'utf8')
  .split(/^\$ /m)
  .slice(1)
  .map((block) => {
    const [line = '', printed = ''] = block.split(/\n(.*)/s);
    return { line, printed: isRewriting() ? real(line) : printed };
  });
if (isRewriting())
  writeFileSync(record, cases.map(({ line, printed }) => `$ ${line}\n${printed}`).join(''));

test.each(cases)('$line prints the same as the real yq', ({ line, printed }) => {
  expect(ours(line), line).toBe(printed);
});

test.each([
  ['yq -o xml pod.yaml', 'the format xml'],
  ['yq -p csv pod.yaml', 'reading csv'],
  ['yq -s .kind all.yaml', '--split-exp'],
  ['yq -n now', 'the operator now'],
  [`yq -n '"a" | envsubst(nu)'`, 'envsubst with an argument'],
])('%s is refused as not simulated', (line, what) => {
  expect(ours(line)).toBe(`yq: ${what} is not simulated in Kubarium\n[1]\n`);
});

test.each([
  [String.raw`printf 'a: 1\n b: 2\n' | yq`, /bad file '-': yaml: line 2: mapping values are not/],
  [`yq -i '.kind | keys' pod.yaml; wc -l < pod.yaml`, /cannot get keys.*\n26\n/],
  [`echo '&a [*a]' | yq -o json`, /limit of 500 levels of nesting\n\[137]/],
  [`yq -n '.a[1999999] = 1'`, /limit of 2,000,000 steps/],
  [`yq -n '${'('.repeat(200)}'`, /limit of 100 levels of nesting/],
])('%s ends with an error', (line, error) => {
  expect(ours(line)).toMatch(error);
});
