/** Combines the files of several lesson packs. */
import { indexFile } from './frozen/frozen-index.ts';
import type { LessonPack } from './pack.ts';

/** Returns the files of all packs. Of two with one path, the later counts, unless it is empty. */
export function mergePacks(packs: readonly LessonPack['files'][]): LessonPack['files'] {
  const merged = new Map<string, string>();
  for (const [path, text] of packs.flatMap((files) => Object.entries(files))) {
    const before = merged.get(path) ?? '';
    // A pack has an empty file in place of a prerequisite that it lacks.
    merged.set(path, path === indexFile ? mergeLines(before, text) : text || before);
  }
  return Object.fromEntries(merged);
}

const mergeLines = (a: string, b: string): string =>
  [...new Set(`${a}\n${b}`.split('\n'))].flatMap((line) => (line ? `${line}\n` : [])).join('');
