/** Writes a cache file that several processes may write and read at the same time. */
import { randomUUID } from 'node:crypto';
import { existsSync, renameSync, rmSync, writeFileSync } from 'node:fs';

/**
 * @param {string} file a path that determines the content.
 * @param {string | Uint8Array} content
 */
export function writeCacheFile(file, content) {
  const temporary = `${file}.${randomUUID()}`;
  writeFileSync(temporary, content);
  try {
    renameSync(temporary, file);
  } catch (problem) {
    // Windows cannot replace a file that another process is reading.
    rmSync(temporary, { force: true });
    if (!existsSync(file)) throw problem;
  }
}
