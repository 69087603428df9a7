/**
 * Command lines, answered by the real kubeadm 1.33 and by ours. `REWRITE=1 KUBEADM=PATH` asks the real
 * one anew, as root: it is locked into a temporary folder, and every case names its version, so that it
 * neither changes the machine nor asks the internet.
 */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { Player } from '../../src/session/player.ts';
import { isRewriting } from '../rewriting.ts';

const path = join(import.meta.dirname, 'recorded.txt');
const lines = readFileSync(path, 'utf8').match(/(?<=^\$ ).*/gm) ?? [];

/** Lines of the log lose their time and place. */
const timeless = (text: string): string => text.replaceAll(/^([WI])\d{4} \S+ +\d+ \S+\]/gm, '$1]');

function askReal(program: string): string {
  const cwd = mkdtempSync(join(tmpdir(), 'kubeadm-'));
  const script = [
    `exec 2>&1; export LC_ALL=C; kubeadm() { '${program}' --rootfs='${cwd}' "$@"; }`,
    ...lines.flatMap((line) => [`cat << 'LINE'\n$ ${line}\nLINE`, line]),
    'true',
  ];
  const said = execFileSync('bash', ['-c', script.join('\n')], { cwd, encoding: 'utf8' });
  rmSync(cwd, { recursive: true });
  return timeless(said);
}

test('kubeadm says and writes what the real one does', { timeout: 120_000 }, () => {
  const real = process.env['KUBEADM'];
  if (isRewriting() && real !== undefined) writeFileSync(path, askReal(real));
  const player = new Player({ world: 'prepared', seed: 1, epoch: 1_767_600_000_000 });
  player.command('control-plane/1', 'cd /');
  const said = lines.map((line) => `$ ${line}\n${player.command('control-plane/1', line)}`);
  expect(timeless(said.join(''))).toBe(readFileSync(path, 'utf8'));
});
