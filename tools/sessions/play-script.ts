/** Runs a script scenario with `kubarium run`, and returns the session that `--save` writes. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Scenario } from './scenario.ts';

export function playScript({ world, seed, steps }: Scenario, checkout: string): string {
  const folder = mkdtempSync(join(tmpdir(), 'kubarium-'));
  const file = join(folder, 'session.json');
  const args = ['run', '-', `--world=${world}`, `--seed=${seed}`, `--save=${file}`];
  const input = steps[0]?.text ?? '';
  try {
    spawnSync(process.execPath, [join(checkout, 'bin/kubarium.js'), ...args], { input });
    return readFileSync(file, 'utf8');
  } finally {
    rmSync(folder, { recursive: true });
  }
}
