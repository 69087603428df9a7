/**
 * The local copy of a tree that is stored on another machine. File operations are synchronous, so they
 * act on this copy, and their changes travel as messages. NFS mounts and attached disks are replicas.
 */
import { type FileEntry, type FileError, Files } from '../files/files.ts';
import { type Identity, rootIdentity } from '../permissions/identity.ts';
import type { Source } from '../processes/inbox.ts';
import {
  attributesOf,
  changedEntry,
  plainEntry,
  type TreeChange,
  type TreeSnapshot,
} from './changes.ts';

/** The state that all views of a replica share. */
interface ReplicaState {
  failure: FileError | undefined;
  /** The local operation that is running. `remote` is a change that must not be reported. */
  operation: 'attributes' | 'remote' | { readonly appended: string } | undefined;
}

export class Replica extends Files {
  /** Called after each local change. */
  onChange: ((change: TreeChange) => void) | undefined;
  /** Called before a command reads. Returns what it must wait for, if the copy may be outdated. */
  revalidate: (() => Source | undefined) | undefined;
  /** Returns the user as whom a local user acts. */
  mapUser: ((user: Identity) => Identity) | undefined;
  /** Whether local changes fail with EROFS. */
  isReadOnly = false;
  private readonly state: ReplicaState = { failure: undefined, operation: undefined };

  /** @param clock returns the current time in ms since 1970. */
  constructor(clock: () => number) {
    super({}, clock);
  }

  /** The error with which every change fails. Meanwhile the tree seems to be an empty directory. */
  get failure(): FileError | undefined {
    return this.state.failure;
  }

  /** Fails all access from now on, or with `undefined` allows it again. */
  fail(error: 'EIO' | 'ESTALE' | 'EACCES' | undefined): void {
    this.state.failure = error;
  }

  /** Replaces the whole content. Nothing is reported. */
  load(snapshot: TreeSnapshot): void {
    const kept = new Set(snapshot.map(({ path }) => path));
    for (const path of [...this.upper.keys()].reverse())
      if (path !== '/' && !kept.has(path)) this.setEntry(path, undefined);
    for (const change of snapshot) this.apply(change);
    // Creating an entry has changed its directory's time.
    for (const { path, time } of snapshot) super.setWrittenAt(path, time);
  }

  /** Applies a change from elsewhere. It is not reported. */
  apply(change: TreeChange): void {
    this.setEntry(change.path, changedEntry(this.stored(change.path), change), change.time);
  }

  /** Sets or removes one entry. It is not reported. */
  setEntry(path: string, entry: FileEntry | undefined, time?: number): void {
    if (entry === this.stored(path)) return;
    this.during('remote', () => this.place(path, entry));
    if (entry !== undefined && time !== undefined) super.setWrittenAt(path, time);
  }

  override as(user: Identity | undefined): Files {
    const mapped = this.mapUser?.(user ?? rootIdentity);
    return super.as(mapped === undefined || mapped === rootIdentity ? user : mapped);
  }

  override entry(path: string): FileEntry | undefined {
    return this.failure === undefined || path === '/' ? super.entry(path) : undefined;
  }

  override list(path: string): readonly string[] | undefined {
    const names = super.list(path);
    return this.failure === undefined ? names : names && [];
  }

  override writeError(entry: FileEntry): FileError | undefined {
    return this.refusal ?? super.writeError(entry);
  }

  override write(
    path: string,
    text: string,
    mode?: number,
    appended?: string,
  ): FileError | undefined {
    const operation = appended === undefined ? undefined : { appended };
    return this.failure ?? this.during(operation, () => super.write(path, text, mode, appended));
  }

  override setAttributes(
    path: string,
    to: Parameters<Files['setAttributes']>[1],
  ): FileError | undefined {
    const { uid = 0 } = this.user ?? {};
    // Only root may give a file away.
    if (uid !== 0 && (to.owner ?? uid) !== uid) return this.refusal ?? 'EPERM';
    return this.refusal ?? this.during('attributes', () => super.setAttributes(path, to));
  }

  override setWrittenAt(path: string, time: number): void {
    if (this.refusal !== undefined) return;
    super.setWrittenAt(path, time);
    this.during('attributes', () => this.report(path));
  }

  override remove(path: string): FileError | undefined {
    return this.failure ?? super.remove(path);
  }

  protected override changed(path: string): void {
    super.changed(path);
    if (this.state.operation !== 'remote') this.report(path);
  }

  private get refusal(): FileError | undefined {
    return this.failure ?? (this.isReadOnly ? 'EROFS' : undefined);
  }

  private stored(path: string): FileEntry | undefined {
    const entry = this.upper.get(path);
    return entry === 'removed' ? undefined : entry;
  }

  private during<T>(operation: ReplicaState['operation'], act: () => T): T {
    const { state } = this;
    const outer = state.operation;
    state.operation = operation;
    try {
      return act();
    } finally {
      state.operation = outer;
    }
  }

  private report(path: string): void {
    const { operation } = this.state;
    const entry = this.stored(path);
    const where = { path, time: this.writtenAt(entry === undefined ? '/' : path) };
    if (entry === undefined) this.onChange?.({ type: 'remove', ...where });
    else if (operation === 'attributes' && entry.type !== 'link')
      this.onChange?.({ type: 'attributes', ...where, attributes: attributesOf(entry) });
    else if (typeof operation === 'object' && entry.type === 'file')
      this.onChange?.({ type: 'append', ...where, entry: { ...entry, text: operation.appended } });
    else this.onChange?.({ type: 'put', ...where, entry: plainEntry(entry) });
  }
}
