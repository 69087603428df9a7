/** `released/index.txt` lists the frozen files with their checksums, the oldest release first. */
import { fnv1a } from '../../kernel/fnv.ts';
import type { Problems } from '../read/problems.ts';
import { openText, type ReadFile } from '../read/text.ts';

export const frozenFolder = 'released';
export const indexFile = `${frozenFolder}/index.txt`;
export const restoreAdvice = 'restore it from version control or a backup';

/** A lesson, a challenge, a task or a drill: `lessons/ID`, `challenges/ID`, `tasks/ID`, `drills/ID`. */
export type EntryName = string;

export interface IndexLine {
  readonly release: string;
  readonly entry: EntryName;
  readonly checksum: string;
}

const linePattern =
  /^([\da-f]{8}) (\w[\w.+-]*)\/((?:lessons|challenges|tasks|drills)\/[^/\\]+)\.yaml$/;

export const frozenPath = ({ release, entry }: Omit<IndexLine, 'checksum'>): string =>
  `${frozenFolder}/${release}/${entry}.yaml`;

/** Returns the path of the file in which an author writes an entry's goals. */
export function sourcePath(entry: EntryName): string {
  const [kind, id] = entry.split('/');
  if (kind === 'lessons') return `${id}/lesson.yaml`;
  return kind === 'challenges' ? `${entry}.yaml` : `practice/${entry}.yaml`;
}

export const checksumOf = (text: string): string =>
  (fnv1a(text.trim()) >>> 0).toString(16).padStart(8, '0');

export const formatIndex = (lines: readonly IndexLine[]): string =>
  lines.map(({ checksum, release, entry }) => `${checksum} ${release}/${entry}.yaml\n`).join('');

/** Returns no lines if nothing has been frozen. */
export function readIndex(read: ReadFile, problems: Problems): IndexLine[] {
  const text = read(indexFile) && openText(read, indexFile, problems);
  return (text ?? '').split('\n').flatMap((line, i) => {
    const [, checksum, release = '', entry = ''] = linePattern.exec(line.trim()) ?? [];
    if (checksum !== undefined) return [{ checksum, release, entry }];
    if (line.trim() !== '')
      problems.add({ file: indexFile, line: i + 1 }, `this line is damaged: ${restoreAdvice}`);
    return [];
  });
}
