/** Splits a long list of tests over several files, so that Vitest's workers can share it. */
import { readdirSync } from 'node:fs';
import { basename, dirname } from 'node:path';

/**
 * Returns the items that belong to one of several numbered test files, such as `parity-1.test.ts`.
 * The files are counted in their folder, so adding or removing one loses no item.
 */
export function shardOf<T>(testFile: string, items: readonly T[]): T[] {
  const withoutNumber = (name: string): string => name.replace(/-\d+\.test\.ts$/, '-N');
  const own = basename(testFile);
  const files = readdirSync(dirname(testFile))
    .filter((name) => withoutNumber(name) === withoutNumber(own))
    .toSorted();
  return items.filter((_, index) => files[index % files.length] === own);
}
