/** Reads folders and files that may be missing. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** Returns a folder's paths without the hidden ones; none if it is not a readable folder. */
export function pathsIn(folder: string): string[] {
  try {
    const names = readdirSync(folder).filter((name) => !name.startsWith('.'));
    return names.toSorted().map((name) => join(folder, name));
  } catch {
    return [];
  }
}

export function readIfPresent(file: string): Buffer | undefined {
  try {
    return readFileSync(file);
  } catch {
    return undefined;
  }
}
