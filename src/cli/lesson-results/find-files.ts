/** Finds a class's files in the files, folders, zips and patterns on the command line. */
import { existsSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, join, sep } from 'node:path';
import { oneLine } from '../../lesson/results/result-row.ts';
import type { ClassFile, ClassFileSearch, GivenFile } from '../../lib/import/class-files.ts';
import { describeSystemError } from '../files.ts';
import { runReading } from '../list-files.ts';

export function findClassFiles(
  patterns: readonly string[],
  search: ClassFileSearch,
): ClassFile<string>[] {
  const files: ClassFile<string>[] = [];
  /** A link may lead back to a folder above it. */
  const visited = new Set<string>();
  const open = (file: GivenFile<string>): void => void files.push(...runReading(search.open(file)));
  const visit = (source: string, depth: number): void => {
    if (search.isCut || !search.admit(basename(source))) return;
    const file = { path: source.replaceAll(sep, '/'), size: 0, depth };
    try {
      const stats = statSync(source);
      if (stats.isFile()) return open({ ...file, size: stats.size, source });
      if (!stats.isDirectory()) return open({ ...file, source: undefined });
      if (visited.has(realpathSync(source))) return;
      visited.add(realpathSync(source));
      for (const name of readdirSync(source).toSorted()) visit(join(source, name), depth + 1);
    } catch (problem) {
      console.error(oneLine(`cannot read ${source}: ${describeSystemError(problem)}`));
      open({ ...file, source: undefined });
    }
  };
  for (const path of new Set(patterns.flatMap(expandPattern))) {
    if (path !== '-') visit(path, 0);
    else {
      const source = readFileSync(0);
      open({ path, size: source.length, source, depth: 0 });
    }
  }
  return files;
}

export const contentOf = ({ source }: ClassFile<string>): Uint8Array =>
  typeof source === 'string' ? readFileSync(source) : (source ?? new Uint8Array());

/** Expands `*` and `?`, which the shells of Windows leave to the program. Without a match, returns the path. */
function expandPattern(path: string): string[] {
  const [folder, pattern] = [dirname(path), basename(path)];
  if (existsSync(path) || !/[*?]/.test(pattern) || !existsSync(folder)) return [path];
  const source = pattern
    .replaceAll(/[.+^${}()|[\]\\]/g, '\\$&')
    .replaceAll('?', '.')
    .replaceAll(/\*+/g, '.*');
  const matcher = new RegExp(`^(?!\\.)${source}$`, 'isu');
  const names = readdirSync(folder).filter((name) => matcher.test(name));
  return names.length === 0 ? [path] : names.toSorted().map((name) => join(folder, name));
}
