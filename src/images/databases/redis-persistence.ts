/** Redis' snapshot (RDB) and append-only file (AOF). Both hold all entries here. */
import { errnoMessage, isStorageError } from '../../host/files/errno.ts';
import { normalizePath, parentOf, type Process } from '../../host/index.ts';
import { creationError, StartError } from '../entry-point.ts';
import type { RedisStore } from './redis-store.ts';

interface Snapshot {
  readonly format: number;
  readonly version: string;
  readonly entries: ReturnType<RedisStore['copy']>;
}

/** The first release of each RDB format, from format 8. */
const formatReleases = ['4.0', '5.0', '7.0', '7.2', '7.4'];

export interface PersistentServer {
  readonly process: Process;
  readonly version: string;
  readonly store: RedisStore;
  setting(name: string): string;
  log(text: string, mark?: string): void;
}

export class RedisPersistence {
  /** Whether the last background save failed, after which the server refuses writes. */
  hasFailed = false;
  private isBehind = false;
  private readonly server: PersistentServer;
  private changes = 0;
  private savedAt: number;

  constructor(server: PersistentServer) {
    this.server = server;
    this.savedAt = server.process.site.now;
  }

  private get isAppending(): boolean {
    return this.server.setting('appendonly') === 'yes';
  }

  private get format(): number {
    return 7 + formatReleases.filter((release) => release <= this.server.version).length;
  }

  private path(name: string): string {
    const { server } = this;
    return normalizePath(`${server.setting('dir')}/${name}`, server.process.cwd);
  }

  private get appendPath(): string {
    const { server } = this;
    const name = server.setting('appendfilename');
    return this.path(
      server.version < '7' ? name : `${server.setting('appenddirname')}/${name}.1.incr.aof`,
    );
  }

  /** Loads the data. With `appendonly yes`, a snapshot is ignored. */
  load(): void {
    const { server, isAppending } = this;
    const { files } = server.process;
    const fail = (text: string) => {
      server.log(text, '#');
      return new StartError('');
    };
    const path = isAppending ? this.appendPath : this.path(server.setting('dbfilename'));
    const text = files.read(path);
    if (files.isUnreadable(path))
      throw fail('Fatal error loading the DB: Permission denied. Exiting.');
    if (text !== undefined) {
      const snapshot = parseSnapshot(text);
      if (snapshot === undefined) throw fail('Wrong signature trying to load DB from file');
      if (snapshot.format > this.format)
        throw fail(`Can't handle RDB format version ${snapshot.format}`);
      const expired = server.store.replace(snapshot.entries);
      server.log(`Loading RDB produced by version ${snapshot.version}`);
      server.log(`Done loading RDB, keys loaded: ${server.store.size}, keys expired: ${expired}.`);
      server.log(`DB loaded from ${isAppending ? 'append only file' : 'disk'}: 0.001 seconds`);
    }
    const error = this.append();
    if (error === undefined) return;
    const what =
      server.version < '7'
        ? 'the append-only file'
        : `or create append-only dir ${server.setting('appenddirname')}`;
    throw fail(`Can't open ${what}: ${errnoMessage(error)}`);
  }

  /** Writes the append-only file, if there is one. Returns the error. */
  append(): string | undefined {
    if (!this.isAppending) return undefined;
    return (
      this.server.process.files.makeDirectory(parentOf(this.appendPath)) ??
      this.write(this.appendPath)
    );
  }

  /** Writes a snapshot. Returns false if it cannot. */
  save(): boolean {
    const { server } = this;
    const path = this.path(server.setting('dbfilename'));
    const error = creationError(server.process, parentOf(path));
    this.savedAt = server.process.site.now;
    if (error !== undefined) {
      server.log(
        `Failed opening the temp RDB file temp-1.rdb (in server root dir ${parentOf(path)}) for saving: ${errnoMessage(error)}`,
        '#',
      );
      return false;
    }
    // The new file is renamed over the old one, whoever owns that.
    const { files } = server.process;
    const old = files.read(path);
    files.remove(path);
    const failure = this.write(path);
    if (isStorageError(failure)) {
      if (old !== undefined) files.write(path, old, 0o600);
      server.log(
        `Write error while saving DB to the disk(rdbSaveRio): ${errnoMessage(failure)}`,
        '#',
      );
      return false;
    }
    this.changes = 0;
    this.hasFailed = false;
    server.log('DB saved on disk');
    return true;
  }

  recordChange(): void {
    this.changes += 1;
    this.isBehind = isStorageError(this.append());
  }

  /** Tries again to write an append-only file that lacks a change. Returns the error. */
  catchUp(): string | undefined {
    const error = this.isBehind ? this.append() : undefined;
    this.isBehind = isStorageError(error);
    return error;
  }

  /** Returns the time at which a `save` point is reached by the changes so far, or Infinity. */
  get nextSaveAt(): number {
    const points = [...this.server.setting('save').matchAll(/(\d+) (\d+)/g)];
    const reached = points.filter(([, , changes]) => this.changes >= Math.max(1, Number(changes)));
    return (
      this.savedAt + 1000 * Math.min(...reached.map(([, seconds]) => Math.max(1, Number(seconds))))
    );
  }

  private write(path: string): string | undefined {
    const { version, store, process } = this.server;
    const snapshot: Snapshot = { format: this.format, version, entries: store.copy() };
    return process.files.write(path, JSON.stringify(snapshot), 0o600);
  }
}

function parseSnapshot(text: string): Snapshot | undefined {
  try {
    const snapshot = JSON.parse(text) as Snapshot | null;
    return Array.isArray(snapshot?.entries) && snapshot.entries.every(Array.isArray)
      ? snapshot
      : undefined;
  } catch {
    return undefined;
  }
}
