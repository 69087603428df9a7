/** Finds the commit that is being built, for the name of the release (src/lib/release.ts). */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';

/** Git replaces this in a zip or a tarball of the source. */
const archivedCommit = '$Format:%H$';

/** Returns the commit's first seven digits, or an empty string if it is unknown. */
export function currentCommit(): string {
  // Without `.git` here, git would report the commit of a repository around this folder.
  const head = existsSync('.git') ? spawnSync('git', ['rev-parse', 'HEAD']) : undefined;
  const commit = head?.status === 0 ? String(head.stdout) : archivedCommit;
  return /^[\da-f]{7}/.exec(commit)?.[0] ?? '';
}
