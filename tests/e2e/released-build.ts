/** Builds the page of an earlier commit from git's history, with today's node_modules. */
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';

/** Returns false in a shallow clone, or in a copy of the source without git. */
export const hasCommit = (commit: string): boolean =>
  spawnSync('git', ['cat-file', '-e', `${commit}^{commit}`]).status === 0;

/** Returns the folder with a commit's built page. It is built once, and kept in node_modules. */
export function buildCommit(commit: string): string {
  const releases = resolve('node_modules/.kubarium/releases');
  const built = join(releases, commit);
  if (existsSync(built)) return built;
  mkdirSync(releases, { recursive: true });
  const unfinished = `${built}-unfinished`;
  // Vite would treat source inside node_modules as a dependency.
  const cwd = mkdtempSync(join(tmpdir(), 'kubarium-release-'));
  try {
    execFileSync('git', ['archive', '--output', join(cwd, 'source.tar'), commit]);
    execFileSync('tar', ['-xf', 'source.tar'], { cwd });
    symlinkSync(resolve('node_modules'), join(cwd, 'node_modules'), 'junction');
    const options = [
      '--outDir',
      unfinished,
      '--emptyOutDir',
      '--sourcemap',
      'false',
      '--logLevel',
      'error',
    ];
    execFileSync(process.execPath, ['node_modules/vite/bin/vite.js', 'build', ...options], { cwd });
    renameSync(unfinished, built);
    return built;
  } finally {
    rmSync(cwd, { recursive: true });
  }
}
