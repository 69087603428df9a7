import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { isRewriting } from '../../../tests/rewriting.ts';
import { bytesOf, textOf } from '../../kernel/bytes.ts';
import { standaloneMachine } from '../../host/testing.ts';
import { commands } from '../../shell/commands/index.ts';
import { inboxOf } from '../../shell/streams/streams.ts';
import { readTar, type TarEntry, writeTar } from './tar-archive.ts';

const every = Uint8Array.from({ length: 1000 }, (_, i) => i % 256);
const entries: TarEntry[] = [
  { name: 'd/', type: 'directory', mode: 0o755, text: '', time: 1_700_000_000 },
  { name: 'd/bytes', type: 'file', mode: 0o644, text: textOf(every), time: 1_700_000_000 },
  { name: 'd/汉字', type: 'file', mode: 0o600, text: 'héllo\n', time: 1_700_000_000 },
  { name: 'd/link', type: 'link', mode: 0o777, text: 'bytes', time: 1_700_000_000 },
  { name: `d/${'long-'.repeat(30)}`, type: 'file', mode: 0o755, text: '', time: 1_700_000_000 },
];

test('reads back the entries that it wrote', () => {
  expect(readTar(writeTar(entries))).toEqual(entries);
});

const recording = new URL('tar-archive.recorded.json', import.meta.url);
const sha256 = (bytes: Uint8Array): string => createHash('sha256').update(bytes).digest('hex');

/** Records what GNU tar reads from the archive. Runs only with `REWRITE=1`. */
function recordGnuTar(archive: Uint8Array): void {
  const env = { ...process.env, LC_ALL: 'C.UTF-8' };
  const tar = (...args: string[]) => execFileSync('tar', args, { input: archive, env });
  const recorded = {
    archive: sha256(archive),
    names: tar('tf', '-', '--quoting-style=literal').toString().trimEnd().split('\n'),
    extracted: sha256(tar('xOf', '-', 'd/bytes')),
  };
  writeFileSync(recording, `${JSON.stringify(recorded, undefined, 2)}\n`);
}

test('writes an archive that GNU tar can read', () => {
  const archive = writeTar(entries);
  if (isRewriting()) recordGnuTar(archive);
  expect(JSON.parse(readFileSync(recording, 'utf8'))).toEqual({
    archive: sha256(archive),
    names: entries.map(({ name }) => name),
    extracted: sha256(every),
  });
});

test('returns undefined for a truncated or invalid archive', () => {
  const whole = writeTar(entries);
  expect(readTar(whole.subarray(0, 700))).toBeUndefined();
  expect(readTar(bytesOf('x'.repeat(2000)))).toBeUndefined();
});

/** Runs a command on a single machine and returns its output, exit code and files. */
function run(args: readonly string[], stdin = '', disk: Record<string, string> = {}) {
  const { shard, machine } = standaloneMachine({ '/tmp/keep': '', ...disk });
  let [out, err] = ['', ''];
  const process = machine.spawn({
    program: commands.find(({ name }) => name === args[0])!,
    args,
    cwd: '/tmp',
    stdout: { write: (text) => ((out += text), true), end: () => undefined },
    stderr: { write: (text) => ((err += text), true), end: () => undefined },
    stdin: inboxOf(stdin),
  });
  shard.runUntil(shard.now + 1000);
  return { out, err, code: process.exitCode, files: machine.files };
}

test('tar: creates and extracts through a pipe, with every style of options', () => {
  const disk = { '/data/a': textOf(every), '/data/sub/b': 'b\n' };
  const made = run(['tar', 'cf', '-', '/data'], '', disk);
  expect(made).toMatchObject({ code: 0, err: "tar: removing leading '/' from member names\n" });
  for (const words of [
    ['-xmf', '-', '-C', '/'],
    ['xf', '-', '-C/'],
    ['--extract', '--file=-', '--directory=/', '--no-same-owner'],
  ]) {
    const back = run(['tar', ...words], made.out);
    expect(back).toMatchObject({ code: 0, out: '', err: '' });
    expect(back.files.read('/data/a')).toBe(disk['/data/a']);
    expect(back.files.read('/data/sub/b')).toBe('b\n');
  }
  const zipped = run(['tar', 'czf', '-', '-C', '/', 'data/sub'], '', disk);
  expect(run(['tar', 'xzvf', '-'], zipped.out).out).toBe('data/sub/\ndata/sub/b\n');
  expect(run(['tar', 'tf', '-'], made.out).out).toBe('data/\ndata/a\ndata/sub/\ndata/sub/b\n');
  expect(run(['tar', 'xvf', '-', 'data/sub'], made.out).out).toBe('data/sub/\ndata/sub/b\n');
});

test('tar: does not extract outside the target directory', () => {
  const evil = writeTar([{ ...entries[2]!, name: '../../etc/passwd' }]);
  const { files } = run(['tar', 'xf', '-'], textOf(evil));
  expect(files.read('/etc/passwd')).toBeUndefined();
});

test.each([
  [
    'busybox',
    {},
    1,
    'tar: no: No such file or directory\ntar: error exit delayed from previous errors\n',
  ],
  [
    'Debian',
    { '/etc/os-release': 'ID=debian\n' },
    2,
    'tar: no: Cannot stat: No such file or directory\ntar: Exiting with failure status due to previous errors\n',
  ],
])('tar: reports a missing file as %s does', (_, disk, code, err) => {
  expect(run(['tar', 'cf', '/tmp/x', 'no'], '', disk)).toMatchObject({ code, err });
});
