/**
 * Commits and their ids, which are computed as git computes them. Upstream: gitformat-object.
 *
 * Simplified (Git and Flux): A commit has at most one parent, so there are no merges. It is stored and
 * sent as JSON with all its files, not as compressed trees and blobs.
 */
import { bytesOf, concatBytes } from '../../kernel/bytes.ts';
import { sha1 } from '../../lib/hashes/digests.ts';
import { isObject } from '../../lib/json.ts';

export interface TrackedFile {
  readonly path: string;
  /** A regular file, an executable file, or a symbolic link whose text is its target. */
  readonly mode: '100644' | '100755' | '120000';
  readonly text: string;
}

/** The files of a commit, of the index or of the working tree, by path. */
export type Snapshot = ReadonlyMap<string, TrackedFile>;

export interface Commit {
  readonly id: string;
  /** Empty for the first commit. */
  readonly parent: string;
  /** `Name <address>`. */
  readonly author: string;
  /** Seconds since 1970. */
  readonly time: number;
  readonly message: string;
  readonly files: readonly TrackedFile[];
}

export const snapshotOf = (files: readonly TrackedFile[] = []): Map<string, TrackedFile> =>
  new Map(files.map((file) => [file.path, file]));

export const filesOf = (snapshot: Snapshot): TrackedFile[] =>
  [...snapshot.values()].sort((a, b) => (a.path < b.path ? -1 : 1));

export const isSameFile = (a: TrackedFile | undefined, b: TrackedFile | undefined): boolean =>
  a?.text === b?.text && a?.mode === b?.mode;

export const shortId = (id: string): string => id.slice(0, 7);

export const subjectOf = ({ message }: Commit): string =>
  (message.split('\n\n')[0] ?? '').replaceAll('\n', ' ');

const objectId = (type: string, content: Uint8Array): string =>
  sha1(concatBytes([bytesOf(`${type} ${content.length}\0`), content]));

export const blobId = (text: string): string => objectId('blob', bytesOf(text));

/** Returns the id of the directory `prefix`. The files must be sorted by path. */
function treeId(files: readonly TrackedFile[], prefix: string): string {
  const entries = new Map<string, TrackedFile[]>();
  for (const file of files) {
    const name = /^[^/]*\/?/.exec(file.path.slice(prefix.length))?.[0] ?? '';
    if (entries.get(name)?.push(file) === undefined) entries.set(name, [file]);
  }
  const pieces = [...entries].flatMap(([name, inside]) => {
    const { mode, text } = inside[0] as TrackedFile;
    const [head, id] = name.endsWith('/')
      ? [`40000 ${name.slice(0, -1)}`, treeId(inside, prefix + name)]
      : [`${mode} ${name}`, blobId(text)];
    const raw = Uint8Array.from(id.match(/../g) ?? [], (pair) => Number.parseInt(pair, 16));
    return [bytesOf(`${head}\0`), raw];
  });
  return objectId('tree', concatBytes(pieces));
}

export function createCommit(fields: Omit<Commit, 'id'>): Commit {
  const { parent, author, time, message, files } = fields;
  const text =
    `tree ${treeId(files, '')}\n${parent === '' ? '' : `parent ${parent}\n`}` +
    `author ${author} ${time} +0000\ncommitter ${author} ${time} +0000\n\n${message}\n`;
  return { id: objectId('commit', bytesOf(text)), parent, author, time, message, files };
}

/** Returns a commit and its ancestors, newest first, as far as `find` knows them. */
export function ancestry(id: string, find: (id: string) => Commit | undefined): Commit[] {
  const found = new Map<string, Commit>();
  for (let at = find(id); at !== undefined && !found.has(at.id); at = find(at.parent))
    found.set(at.id, at);
  return [...found.values()];
}

export const isBranchName = (name: string): boolean =>
  /^\w[\w./-]*$/.test(name) && !/\.\.|\/[./]|[./]$|^HEAD$/.test(name);

/** Whether a value is a list of files whose paths stay inside the working tree. */
export const isFileList = (value: unknown): value is readonly TrackedFile[] =>
  Array.isArray(value) &&
  value.every(
    (file) =>
      isObject(file) &&
      typeof file['text'] === 'string' &&
      ['100644', '100755', '120000'].includes(file['mode'] as string) &&
      typeof file['path'] === 'string' &&
      !/(^|\/)(\.\.?|\.git|)(\/|$)/.test(file['path']),
  );

export const isCommit = (value: unknown): value is Commit =>
  isObject(value) &&
  ['id', 'parent', 'author', 'message'].every((key) => typeof value[key] === 'string') &&
  Number.isSafeInteger(value['time']) &&
  isFileList(value['files']);

/** Parses JSON. Returns undefined if it is invalid. */
export function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
