/** Reads the lessons folder. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ReadFile } from '../../lesson/read/index.ts';

/** Returns a reader for a folder's files. `onRead` is called with each path, even a missing one. */
export function readerOf(
  folder: string,
  onRead: (file: string) => void = () => undefined,
): ReadFile {
  return (path) => {
    const file = join(folder, path);
    onRead(file);
    try {
      return readFileSync(file);
    } catch {
      return undefined;
    }
  };
}

/** The ids of all lessons, challenges and courses. */
export type FolderContents = Record<'lessons' | 'broken' | 'courses', string[]>;

/** Lists a folder's contents. Throws if it does not exist. */
export function contentsOf(folder: string): FolderContents {
  const folders = readdirSync(folder, { withFileTypes: true }).filter((entry) =>
    entry.isDirectory(),
  );
  const names = folders.map(({ name }) => name).toSorted();
  const courses = names.includes('courses') ? readdirSync(join(folder, 'courses')) : [];
  const broken = names.includes('broken') ? readdirSync(join(folder, 'broken')) : [];
  return {
    lessons: names.filter((name) => !['courses', 'broken'].includes(name) && !name.startsWith('.')),
    broken: idsOf(broken.filter((name) => name !== 'shared.yaml')),
    courses: idsOf(courses),
  };
}

const idsOf = (files: readonly string[]): string[] =>
  files.filter((name) => name.endsWith('.yaml')).map((name) => name.slice(0, -5));
