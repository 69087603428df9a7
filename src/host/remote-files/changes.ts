/** The changes of a tree of files as plain data, which can travel between machines. */
import { type FileEntry, type Files, normalizePath, parentOf } from '../files/files.ts';

type RegularFile = FileEntry & { readonly type: 'file' };

interface Attributes {
  readonly mode: number;
  readonly owner?: number;
  readonly group?: number;
}

/** A change of one entry. Its path starts at the top of the tree, and its time is in ms since 1970. */
export type TreeChange = { readonly path: string; readonly time: number } & (
  | { readonly type: 'put'; readonly entry: FileEntry }
  /** The entry's text is added to the file. A missing file is created from the entry. */
  | { readonly type: 'append'; readonly entry: RegularFile }
  | { readonly type: 'attributes'; readonly attributes: Attributes }
  | { readonly type: 'remove' }
);

/** A whole tree: the changes that create it, parents first. */
export type TreeSnapshot = readonly TreeChange[];

export const attributesOf = ({ mode, owner, group }: Attributes): Attributes =>
  owner === undefined && group === undefined
    ? { mode }
    : { mode, owner: owner ?? 0, group: group ?? 0 };

/** Returns an entry as plain data. A generated file gets its present text. */
export const plainEntry = (entry: FileEntry): FileEntry =>
  entry.type === 'file' && entry.isGenerated
    ? { type: 'file', text: entry.text, ...attributesOf(entry) }
    : entry;

/** Returns what a change makes of an entry. A change that does not fit the entry's type has no effect. */
export function changedEntry(
  old: FileEntry | undefined,
  change: TreeChange,
): FileEntry | undefined {
  switch (change.type) {
    case 'put':
      return change.entry;
    case 'append':
      if (old === undefined) return change.entry;
      return old.type === 'file' ? { ...old, text: old.text + change.entry.text } : old;
    case 'attributes':
      return old === undefined || old.type === 'link' ? old : { ...old, ...change.attributes };
    case 'remove':
      return undefined;
  }
}

/** Whether a path holds another file system, whose files are no part of the tree. */
const isOtherFileSystem = (files: Files, path: string): boolean =>
  path === '/proc' || path === '/sys' || files.isMountPoint(path);

/** Returns the tree below a directory. */
export function snapshotOf(files: Files, top = '/'): TreeSnapshot {
  const changes: TreeChange[] = [];
  const visit = (path: string): void => {
    const at = normalizePath(`${top}/${path}`);
    const entry = files.entry(at);
    if (entry === undefined) return;
    changes.push({ type: 'put', path, entry: plainEntry(entry), time: files.writtenAt(at) });
    if (entry.type !== 'directory' || (path !== '/' && isOtherFileSystem(files, at))) return;
    for (const name of files.list(at) ?? []) visit(normalizePath(`${path}/${name}`));
  };
  visit('/');
  return changes;
}

/**
 * Applies a change to the tree below a directory, without checking permissions. A change that another
 * writer has overtaken is dropped: one in a directory that is gone, or the removal of a directory with new files.
 */
export function applyChange(files: Files, change: TreeChange, top = '/'): void {
  const path = normalizePath(change.path);
  const at = normalizePath(`${top}/${path}`);
  for (let above = path; above !== '/';) {
    above = parentOf(above);
    if (files.entry(normalizePath(`${top}/${above}`))?.type !== 'directory') return;
  }
  const old = files.entry(at);
  const entry = changedEntry(old, change);
  if (entry === old) return;
  if (old !== undefined && old.type !== entry?.type) {
    if (path === '/' || (old.type === 'directory' && files.list(at)?.length)) return;
    files.remove(at);
  }
  if (entry === undefined) return;
  if (entry.type === 'link') return void files.link(at, entry.target);
  if (entry.type === 'directory') files.makeDirectory(at);
  else if (change.type !== 'attributes')
    files.write(
      at,
      entry.text,
      entry.mode,
      change.type === 'append' ? change.entry.text : undefined,
    );
  const made = files.entry(at);
  if (made !== undefined && made.type !== 'link' && !hasAttributes(made, entry))
    files.setAttributes(at, { owner: 0, group: 0, ...attributesOf(entry) });
  files.setWrittenAt(at, change.time);
}

export const hasAttributes = (one: Attributes, other: Attributes): boolean =>
  one.mode === other.mode &&
  (one.owner ?? 0) === (other.owner ?? 0) &&
  (one.group ?? 0) === (other.group ?? 0);

/** Adds a change to a list. Writes to one file that follow each other become one change. */
export function addChange(changes: TreeChange[], change: TreeChange): void {
  const last = changes.at(-1);
  const isWrite = last?.type === 'put' || last?.type === 'append';
  if (
    isWrite &&
    last.path === change.path &&
    last.entry.type === 'file' &&
    change.type === 'append'
  ) {
    const entry = { ...last.entry, text: last.entry.text + change.entry.text };
    changes[changes.length - 1] = { ...last, entry, time: change.time };
  } else changes.push(change);
}
