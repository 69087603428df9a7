/** Selects the user's files for a saved state. A file's name is its path on the laptop, or else `MACHINE:PATH`. */
import { parentOf } from '../../host/files/file-paths.ts';
import {
  fileOrigins,
  type FileState,
  readFileState,
  type UsersFile,
} from '../../host/files/users-files.ts';
import type { RecordedFiles } from '../session-file.ts';
import type { ObservedWorld } from './replay-engine.ts';

export interface FileLimits {
  readonly count: number;
  /** In characters: of one file, and of all. */
  readonly length: number;
  readonly totalLength: number;
  /** Matches the paths that are not wanted. */
  readonly ignored?: RegExp;
}

export const recordLimits: FileLimits = {
  count: 2_000,
  length: 200_000,
  totalLength: 1_000_000,
  ignored: /\/node_modules(?:\/|$)/,
};

/** The start of the paths of the manifests from which objects are restored. */
export const manifestPrefix = '/tmp/as-it-was';

type FileSource = Pick<ObservedWorld, 'machines' | 'remoteFiles' | 'definition'>;
type NamedFile = UsersFile & { readonly name: string };
export type NamedState = readonly [name: string, state: FileState];

export function parseFileName(name: string): { readonly path: string; readonly machine?: string } {
  const [, machine, path] = /^([^/:]+):(\/.*)$/s.exec(name) ?? [];
  return machine === undefined || path === undefined ? { path: name } : { path, machine };
}

/** Returns the user's files on all machines, as far as they fit. */
export function selectFiles(world: FileSource, limits: FileLimits = recordLimits): RecordedFiles {
  const kept: NamedState[] = [];
  const leftOut: NamedFile[] = [];
  let room = limits.totalLength;
  for (const file of byPriority(listFiles(world, limits))) {
    if (file.state === undefined || file.length > room || kept.length >= limits.count)
      leftOut.push(file);
    else {
      kept.push([file.name, file.state]);
      room -= file.length;
    }
  }
  const [largest] = leftOut.toSorted((a, b) => b.length - a.length);
  return {
    ...toRecordedFiles(kept.toSorted(([a], [b]) => (a < b ? -1 : 1))),
    ...(largest && { leftOut: { count: leftOut.length, largest: largest.name } }),
  };
}

function listFiles(
  { definition, machines, remoteFiles }: FileSource,
  { length, ignored }: FileLimits,
): NamedFile[] {
  return definition.machines.flatMap(({ name, role }) =>
    (machines.get(name)?.usersFiles.list(length) ?? remoteFiles?.get(name)?.usersFiles ?? [])
      .filter(({ path }) => !path.startsWith(manifestPrefix) && !ignored?.test(path))
      .map((file) => ({
        ...file,
        name: role === 'workstation' ? file.path : `${name}:${file.path}`,
      })),
  );
}

/** Files up to this length count as equally small. */
const smallLength = 4_000;

/** Sorts what was probably written by hand first: by origin, and then small files in small folders. */
function byPriority(files: readonly NamedFile[]): NamedFile[] {
  const counts = new Map<string, number>();
  for (const { name } of files) counts.set(parentOf(name), (counts.get(parentOf(name)) ?? 0) + 1);
  return files
    .map((file) => ({
      file,
      rank: fileOrigins.indexOf(file.origin),
      bulk: Math.max(file.length, smallLength) * (counts.get(parentOf(file.name)) ?? 1),
    }))
    .sort((a, b) => a.rank - b.rank || a.bulk - b.bulk || b.file.length - a.file.length)
    .map(({ file }) => file);
}

/** Returns what a world has at the names of a saved state's files, whoever wrote it. */
export function filesNamedIn(
  saved: RecordedFiles,
  { definition, machines }: FileSource,
): RecordedFiles {
  const laptop = definition.machines.find(({ role }) => role === 'workstation')?.name ?? '';
  return toRecordedFiles(
    Object.keys(saved.files).flatMap((name): NamedState[] => {
      const { path, machine = laptop } = parseFileName(name);
      const files = machines.get(machine)?.files;
      // A saved state without attributes has the content of a link's target.
      const state = files && readFileState(files, saved.attributes ? path : files.follow(path));
      return state ? [[name, state]] : [];
    }),
  );
}

export const toRecordedFiles = (states: readonly NamedState[]): RecordedFiles => ({
  files: Object.fromEntries(states.map(([name, { text }]) => [name, text])),
  attributes: Object.fromEntries(
    states.flatMap(([name, { attributes }]) =>
      Object.keys(attributes).length > 0 ? [[name, attributes]] : [],
    ),
  ),
});
