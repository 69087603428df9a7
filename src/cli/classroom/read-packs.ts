/** Reads lesson packs for the server. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { UsageError } from '../command.ts';

/**
 * Returns the packs' texts by file name. Checking a pack loads the simulation, so `kubarium site`
 * does it, in a process of its own.
 */
export function readPacks(files: readonly string[]): ReadonlyMap<string, string> {
  if (files.length === 0) return new Map();
  const folder = mkdtempSync(join(tmpdir(), 'kubarium-packs-'));
  try {
    const site = ['site', '--no-lesson-pages', '--no-precompress', folder, ...files];
    const args = [...process.execArgv, process.argv[1] ?? '', ...site];
    const { status, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
    if (status !== 0) throw new UsageError(stderr.replace(/^kubarium: /, ''), 1);
    const names = files.map((file) => basename(file));
    return new Map(names.map((name) => [name, readFileSync(join(folder, name), 'utf8')]));
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
