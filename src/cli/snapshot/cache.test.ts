import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { cachedSnapshot } from './cache.ts';

let home = '';
let folder = '';
beforeEach(() => {
  home = fs.mkdtempSync(path.join(tmpdir(), 'kubarium-snapshot-'));
  folder = path.join(home, 'kubarium/snapshots');
  vi.stubEnv('XDG_CACHE_HOME', home);
});
afterEach(() => {
  vi.unstubAllEnvs();
  fs.rmSync(home, { recursive: true, force: true });
});

function snapshotOf(source: string): string | undefined {
  const script = path.join(home, 'script.cjs');
  fs.writeFileSync(script, source);
  return cachedSnapshot(script);
}

const printing = `require('v8').startupSnapshot.setDeserializeMainFunction(() => console.log(42))`;

test('a snapshot is reused, and replaced when it is damaged', () => {
  const file = snapshotOf(printing) ?? '';
  const { ino } = fs.statSync(file);
  expect(fs.statSync(snapshotOf(printing) ?? '').ino).toBe(ino);

  fs.writeFileSync(file, fs.readFileSync(file).fill(0, 100_000, 101_000));
  const replaced = snapshotOf(printing) ?? '';
  expect(execFileSync(process.execPath, ['--snapshot-blob', replaced]).toString()).toBe('42\n');
  // Another script does not get this snapshot.
  expect(snapshotOf('throw 1')).toBeUndefined();
});

test('a script that fails is tried only once, and old files are deleted', () => {
  fs.mkdirSync(folder, { recursive: true, mode: 0o700 });
  for (const age of [1, 2, 3, 4, 5]) {
    fs.writeFileSync(path.join(folder, `old-${age}`), '');
    fs.utimesSync(path.join(folder, `old-${age}`), 0, 100 - age);
  }
  const tries = path.join(home, 'tries');
  const failing = `require('fs').appendFileSync(${JSON.stringify(tries)}, 'x'); throw 1`;
  expect([snapshotOf(failing), snapshotOf(failing)]).toEqual([undefined, undefined]);
  expect(fs.readFileSync(tries, 'utf8')).toBe('x');
  expect(fs.readdirSync(folder).toSorted()).toEqual([
    expect.stringMatching(/\.failed$/),
    ...['old-1', 'old-2', 'old-3'],
  ]);
});

test('there is no snapshot if the folder cannot be created', () => {
  fs.writeFileSync(path.join(home, 'kubarium'), '');
  expect(snapshotOf(printing)).toBeUndefined();
});

// Windows has no file modes.
test.skipIf(process.platform === 'win32')(
  'a folder that other users can write to is not used',
  () => {
    fs.mkdirSync(folder, { recursive: true });
    fs.chmodSync(folder, 0o777);
    expect(snapshotOf(printing)).toBeUndefined();
    expect(fs.readdirSync(folder)).toEqual([]);
  },
);
