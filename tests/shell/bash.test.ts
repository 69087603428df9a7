/**
 * The console's bash and its commands print the same as bash 5 and the GNU tools, as recorded in
 * `bash.txt`. `REWRITE=1` records it again with this computer's tools.
 */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, test } from 'vitest';
import { executable } from '../../src/host/index.ts';
import { standaloneMachine } from '../../src/host/testing.ts';
import { commands } from '../../src/shell/commands/index.ts';
import { singleQuoted } from '../../src/shell/expansion/expand.ts';
import { shell } from '../../src/shell/shell.ts';
import { Collector } from '../../src/shell/streams/streams.ts';
import { isRewriting } from '../rewriting.ts';

const record = path.join(import.meta.dirname, 'bash.txt');
const env = { PATH: '/usr/bin:/bin', LANG: 'C.UTF-8' };
const programs = new Map([shell('sh'), shell('bash'), ...commands].map((one) => [one.name, one]));

/** Wraps a line in a script that first creates a few files. */
const scriptOf = (line: string): string =>
  String.raw`umask 022; mkdir -p d/e; printf 'b 2\na 10\nc 3\na 1\n' >f; printf 'a\nb\n' >g; echo x >d/e/x.txt
  { bash -c ${singleQuoted(line)} </dev/null; echo "[$?]"; } 2>&1 | cat`;

function real(line: string): string {
  const cwd = mkdtempSync(path.join(tmpdir(), 'bash-'));
  const printed = execFileSync('bash', ['--norc', '-c', scriptOf(line)], {
    cwd,
    env,
    encoding: 'utf8',
  });
  rmSync(cwd, { recursive: true });
  return printed;
}

function ours(line: string): string {
  const disk = Object.fromEntries(
    [...programs.keys()].map((name) => [`/usr/bin/${name}`, executable(name)]),
  );
  const { shard, machine } = standaloneMachine({
    ...disk,
    '/bin/bash': executable('bash'),
    '/etc/os-release': 'ID=debian\n',
  });
  machine.programs = programs;
  const stdout = new Collector();
  machine.spawn({
    program: shell('bash'),
    args: ['bash', '-c', scriptOf(line)],
    cwd: '/root',
    env,
    stdout,
  });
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

test.each(cases)('$line prints the same as in bash', ({ line, printed }) =>
  expect(ours(line)).toBe(printed),
);
