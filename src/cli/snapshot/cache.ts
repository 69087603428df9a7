/**
 * Keeps startup snapshots in the user's cache folder, as `KEY-CHECKSUM.snapshot`. An empty file
 * `KEY.failed` records that this Node cannot make the snapshot, so that later runs do not try again.
 */
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import { homedir } from 'node:os';
import path from 'node:path';
import { cachedDataVersionTag } from 'node:v8';
import { crc32 } from 'node:zlib';

/** Enough for a few checkouts or versions of Node. */
const maxFiles = 4;

/**
 * Returns the file with the snapshot of a script, and makes it first if it is missing or damaged.
 * Returns undefined if that is not possible.
 */
export function cachedSnapshot(script: string): string | undefined {
  try {
    const folder = privateFolder();
    if (folder === undefined) return undefined;
    const prefix = path.join(folder, keyOf(script));
    if (fs.existsSync(`${prefix}.failed`)) return undefined;
    // V8 does not verify a snapshot, and a damaged one can crash it or change the world.
    const found = filesIn(folder).find(
      (file) => file.startsWith(`${prefix}-`) && file === nameOf(prefix, file),
    );
    return found ?? makeSnapshot(script, prefix);
  } catch {
    // The folder is read-only or full, or another process has just deleted a file.
    return undefined;
  }
}

/** Returns the cache folder, unless other users have access to it: a snapshot contains code. */
function privateFolder(): string | undefined {
  const { XDG_CACHE_HOME, LOCALAPPDATA } = process.env;
  const base = [XDG_CACHE_HOME, LOCALAPPDATA].find((each) => path.isAbsolute(each ?? ''));
  const folder = path.join(base ?? path.join(homedir(), '.cache'), 'kubarium', 'snapshots');
  fs.mkdirSync(folder, { recursive: true, mode: 0o700 });
  // Windows has no such modes. There, the user's whole profile is private.
  if (process.getuid === undefined) return folder;
  const { uid, mode } = fs.statSync(folder);
  return uid === process.getuid() && (mode & 0o777) === 0o700 ? folder : undefined;
}

/** Returns a hash of the script and of this build of Node. V8's tag covers the CPU's features. */
function keyOf(script: string): string {
  const { execPath, versions, platform, arch } = process;
  return createHash('sha256')
    .update(JSON.stringify([execPath, versions, platform, arch, cachedDataVersionTag()]))
    .update(fs.readFileSync(script))
    .digest('hex')
    .slice(0, 32);
}

/** Returns the name that a snapshot with this file's content has. */
const nameOf = (prefix: string, file: string): string =>
  `${prefix}-${crc32(fs.readFileSync(file)).toString(16)}.snapshot`;

/** Writes the snapshot under a temporary name, so that concurrent runs never see a part of it. */
function makeSnapshot(script: string, prefix: string): string | undefined {
  const partial = `${prefix}.${process.pid}.partial`;
  // This throws at once on a read-only disk.
  fs.writeFileSync(partial, '', { mode: 0o600 });
  try {
    deleteOldFiles(path.dirname(prefix));
    const node = (...args: readonly string[]): boolean =>
      spawnSync(process.execPath, ['--snapshot-blob', partial, ...args], { stdio: 'ignore' })
        .status === 0;
    if (!node('--build-snapshot', script) || !node(script)) {
      fs.writeFileSync(`${prefix}.failed`, '');
      return undefined;
    }
    const file = nameOf(prefix, partial);
    fs.renameSync(partial, file);
    return file;
  } finally {
    fs.rmSync(partial, { force: true });
  }
}

/** Keeps recent files even beyond the limit, because another process may be about to open them. */
function deleteOldFiles(folder: string): void {
  const files = filesIn(folder)
    .map((file) => ({ file, ageMs: Date.now() - fs.statSync(file).mtimeMs }))
    .toSorted((a, b) => a.ageMs - b.ageMs);
  for (const { file, ageMs } of files.slice(maxFiles)) {
    if (ageMs > 60_000) fs.rmSync(file, { force: true });
  }
}

const filesIn = (folder: string): readonly string[] =>
  fs.readdirSync(folder).map((name) => path.join(folder, name));
