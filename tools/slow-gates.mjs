/**
 * Runs all gates of the built-in lessons that changed since they last passed them, or with `--all`
 * of every one. If they pass, `REWRITE=1` records that.
 */
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import './register-strip-types.mjs';

const { ownFiles } = await import('./testing/checked-entries.ts');
const { changedEntries, recordFile, recordLine } = await import('./testing/passed-gates.ts');

/** Checks the whole folder if there are no ids. Exits if a gate fails. */
function check(ids) {
  const args = [...process.execArgv, 'bin/kubarium.js', 'lesson', 'check', ...ids];
  if (spawnSync(process.execPath, args, { stdio: 'inherit' }).status !== 0) process.exit(1);
}

// A file that is edited during the check must not count as passed.
const record = [...ownFiles].map(([id, files]) => `${recordLine(id, files)}\n`).join('');
const changed = changedEntries(ownFiles, readFileSync(recordFile, 'utf8'));
console.log(`${changed.length} of ${ownFiles.size} entries differ from ${recordFile}.`);
if (process.argv.includes('--all')) check([]);
else if (changed.length > 0) check(changed);
if (process.env.REWRITE) writeFileSync(recordFile, record);
