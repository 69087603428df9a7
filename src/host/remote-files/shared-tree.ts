/**
 * A tree with several writers. The server's order of changes counts: a client shows the server's
 * content with its own unconfirmed changes on top, so all clients end with the same content.
 */
import { type FileEntry, type Files, normalizePath } from '../files/files.ts';
import {
  addChange,
  applyChange,
  changedEntry,
  hasAttributes,
  plainEntry,
  snapshotOf,
  type TreeChange,
  type TreeSnapshot,
} from './changes.ts';
import type { Replica } from './replica.ts';

/** A client's changes that travel together. Batches are numbered from 1. */
export interface ChangeBatch {
  readonly number: number;
  readonly changes: readonly TreeChange[];
}

/** The server's side: a directory, and the changes of it that the clients do not have yet. */
export class ServedTree {
  readonly close: () => void;
  private readonly files: Files;
  private readonly top: string;
  /** The entries that the clients have. */
  private readonly published = new Map<string, FileEntry>();
  private readonly dirty = new Set<string>();

  /** @param onDirty is called at the first change after `takeChanges`, whoever makes it. */
  constructor(files: Files, top: string, onDirty: () => void) {
    this.files = files;
    this.top = top;
    for (const change of snapshotOf(files, top))
      if (change.type === 'put') this.published.set(change.path, change.entry);
    this.close = files.watch((at) => {
      if (top !== '/' && at !== top && !at.startsWith(`${top}/`)) return;
      const wasClean = this.dirty.size === 0;
      this.dirty.add(normalizePath(at.slice(top.length)));
      if (wasClean) onDirty();
    });
  }

  /** Returns the content that the changes taken so far have led to. */
  snapshot(): TreeSnapshot {
    return [...this.published].map(([path, entry]) => ({
      type: 'put',
      ...this.where(path),
      entry,
    }));
  }

  apply({ changes }: ChangeBatch): void {
    for (const change of changes) applyChange(this.files, change, this.top);
  }

  /** Returns the changes since the last call. */
  takeChanges(): readonly TreeChange[] {
    const changes = [...this.dirty].map((path): TreeChange => {
      const old = this.published.get(path);
      const found = this.files.entry(normalizePath(`${this.top}/${path}`));
      const where = this.where(path);
      if (found === undefined) {
        this.published.delete(path);
        return { type: 'remove', ...where };
      }
      const entry = plainEntry(found);
      this.published.set(path, entry);
      const isFile = old?.type === 'file' && entry.type === 'file';
      return isFile && hasAttributes(old, entry) && entry.text.startsWith(old.text)
        ? { type: 'append', ...where, entry: { ...entry, text: entry.text.slice(old.text.length) } }
        : { type: 'put', ...where, entry };
    });
    this.dirty.clear();
    return changes;
  }

  private where(path: string): Pick<TreeChange, 'path' | 'time'> {
    return { path, time: this.files.writtenAt(normalizePath(`${this.top}/${path}`)) };
  }
}

/** A client's side: keeps a replica in step with a `ServedTree`. */
export class TreeClient {
  /** The batches that were taken, and that the server has not confirmed. */
  unconfirmed: readonly ChangeBatch[] = [];
  private readonly replica: Replica;
  /** The server's entries. */
  private readonly confirmed = new Map<string, FileEntry>();
  private unsent: TreeChange[] = [];
  private lastBatch = 0;

  /** @param onUnsent is called at the first local change after `takeBatch`. */
  constructor(replica: Replica, onUnsent: () => void) {
    this.replica = replica;
    replica.onChange = (change) => {
      const wasEmpty = this.unsent.length === 0;
      addChange(this.unsent, change);
      if (wasEmpty) onUnsent();
    };
  }

  /** Whether the server has all local changes. */
  get isSettled(): boolean {
    return this.unsent.length === 0 && this.unconfirmed.length === 0;
  }

  /** Returns the local changes since the last call, if there are any. */
  takeBatch(): ChangeBatch | undefined {
    if (this.unsent.length === 0) return undefined;
    const batch = { number: (this.lastBatch += 1), changes: this.unsent };
    this.unsent = [];
    this.unconfirmed = [...this.unconfirmed, batch];
    return batch;
  }

  /** Takes the server's whole content, which includes this client's batches up to `applied`. */
  reset(snapshot: TreeSnapshot, applied: number): void {
    const kept = new Set(snapshot.map(({ path }) => path));
    const gone = [...this.confirmed.keys()].filter((path) => !kept.has(path));
    const removals = gone.map((path): TreeChange => ({ type: 'remove', path, time: 0 }));
    this.update([...removals, ...snapshot], applied);
  }

  /** Takes the server's changes, which include this client's batches up to `applied`. */
  update(changes: readonly TreeChange[], applied: number): void {
    const { confirmed } = this;
    // The server may have dropped a change, so its path is set again too.
    const touched = new Map<string, number | undefined>();
    for (const batch of this.unconfirmed)
      if (batch.number <= applied)
        for (const { path } of batch.changes) touched.set(path, undefined);
    this.unconfirmed = this.unconfirmed.filter(({ number }) => number > applied);
    for (const change of changes) {
      const entry = changedEntry(confirmed.get(change.path), change);
      if (entry === undefined) confirmed.delete(change.path);
      else confirmed.set(change.path, entry);
      touched.set(change.path, change.time);
    }
    const entries = new Map([...touched.keys()].map((path) => [path, confirmed.get(path)]));
    for (const own of [...this.unconfirmed.map((batch) => batch.changes), this.unsent])
      for (const change of own)
        if (entries.has(change.path))
          entries.set(change.path, changedEntry(entries.get(change.path), change));
    for (const [path, entry] of entries)
      if (entry !== undefined || path !== '/')
        this.replica.setEntry(path, entry, touched.get(path));
  }
}
