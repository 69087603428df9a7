/**
 * Compares our kubeadm with recorded output of the real 1.33 and 1.34. `REWRITE=1 KUBEADM=PATH`
 * with `-t 1.34` records one again, as root. The real one runs in a temporary root folder and every
 * case names its version, so it neither changes the machine nor uses the internet.
 */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { Player } from '../../src/session/player.ts';
import { isRewriting } from '../rewriting.ts';

/** Removes the time and source location from log lines. */
const stripLogHeaders = (text: string): string =>
  text.replaceAll(/^([WI])\d{4} \S+ +\d+ \S+\]/gm, '$1]');

function runRealKubeadm(program: string, lines: readonly string[]): string {
  const cwd = mkdtempSync(join(tmpdir(), 'kubeadm-'));
  const script = [
    `exec 2>&1; export LC_ALL=C; kubeadm() { '${program}' --rootfs='${cwd}' "$@"; }`,
    ...lines.flatMap((line) => [`cat << 'LINE'\n$ ${line}\nLINE`, line]),
    'true',
  ];
  const output = execFileSync('bash', ['-c', script.join('\n')], { cwd, encoding: 'utf8' });
  rmSync(cwd, { recursive: true });
  return stripLogHeaders(output);
}

test.each(['1.33', '1.34'])('kubeadm %s matches the real one', { timeout: 120_000 }, (minor) => {
  const path = join(import.meta.dirname, `recorded-${minor}.txt`);
  const lines = readFileSync(path, 'utf8').match(/(?<=^\$ ).*/gm) ?? [];
  const real = process.env['KUBEADM'];
  if (isRewriting() && real !== undefined) writeFileSync(path, runRealKubeadm(real, lines));
  const player = new Player({ world: `prepared@${minor}`, seed: 1, epoch: 1_767_600_000_000 });
  player.command('control-plane/1', 'cd /');
  const output = lines.map((line) => `$ ${line}\n${player.command('control-plane/1', line)}`);
  expect(stripLogHeaders(output.join(''))).toBe(readFileSync(path, 'utf8'));
});
