/**
 * One resource's watch cache: its state at a revision, its recent changes, and its watchers.
 * Follows apiserver pkg/storage/cacher/{cacher,watch_cache}.go.
 *
 * Simplified (API server): The watch cache is always as new as etcd's latest response, because one
 * connection carries all events and responses in order. A real cache can lag behind.
 */
import { Actor, type Site } from '../../kernel/index.ts';
import type { StoreEvent } from '../etcd/index.ts';
import { SortedKeys } from '../etcd/sorted-keys.ts';
import { cacherChart } from './cacher-chart.ts';
import type { EtcdClient } from './etcd-client.ts';
import type { Resource } from './resource.ts';
import { type StoredEntry, type EntryReader, atRevision } from './stored.ts';
import { WatcherIndex } from './watchers.ts';

/**
 * A change as watchers see it. For DELETED, `entry` is the last state at the deletion's revision.
 */
export interface CacheEvent {
  readonly type: 'ADDED' | 'MODIFIED' | 'DELETED';
  readonly revision: number;
  readonly at: number;
  readonly entry: StoredEntry;
  readonly previous: StoredEntry | undefined;
}

/** Derived state, such as an index, that is updated together with the cache. */
export interface CacheListener {
  onUpsert(entry: StoredEntry, previous: StoredEntry | undefined): void;
  onDelete(entry: StoredEntry): void;
}

/** How long changes are kept for watches from an older revision (upstream's eventFreshDuration). */
const freshMs = 75_000;
/** The minimum number of changes kept, however old (upstream's defaultLowerBoundCapacity). */
const minHistory = 100;

export class Cacher {
  readonly watchers: WatcherIndex;
  private readonly site: Site;
  private readonly resource: Resource;
  private readonly etcd: EtcdClient;
  private readonly reader: EntryReader;
  private readonly reflector: Actor<typeof cacherChart.machine>;
  private readonly entries = new Map<string, StoredEntry>();
  private readonly keys = new SortedKeys();
  private history: CacheEvent[] = [];
  /** The history has no changes at or before this revision. */
  private oldestRevision = 0;
  private ownRevision = 0;
  private watch = 0;
  /** Incremented on every change, so that derived values know when they are stale. */
  changes = 0;
  /** A callback for every change, used by the server's own controllers. */
  listener: ((event: CacheEvent) => void) | undefined;
  index: CacheListener | undefined;

  constructor(site: Site, resource: Resource, etcd: EtcdClient, reader: EntryReader) {
    this.site = site;
    this.resource = resource;
    this.etcd = etcd;
    this.reader = reader;
    this.watchers = new WatcherIndex(resource.kind);
    this.reflector = new Actor(
      site,
      cacherChart,
      `watch-cache ${resource.plural}`,
      undefined as never,
      ({ type }) => (type === 'list' ? this.list() : this.follow()),
    );
  }

  /** Whether the initial list is done. The cache may be stale while etcd is unavailable. */
  get isReady(): boolean {
    return this.reflector.context.hasListed;
  }

  get revision(): number {
    return this.isReady && this.reflector.value === 'watching'
      ? Math.max(this.ownRevision, this.etcd.revision)
      : this.ownRevision;
  }

  get size(): number {
    return this.entries.size;
  }

  get(key: string): StoredEntry | undefined {
    return this.entries.get(key);
  }

  /** Returns the entries with keys from `prefix` up to `end`, in order. */
  range(prefix: string, end: string): StoredEntry[] {
    const found: StoredEntry[] = [];
    this.keys.walk(prefix, end, (key) => {
      found.push(this.entries.get(key) as StoredEntry);
      return true;
    });
    return found;
  }

  /** Returns the changes after `revision` or, if that is too old, the oldest available revision. */
  since(revision: number): readonly CacheEvent[] | number {
    if (revision < this.oldestRevision) return this.oldestRevision;
    let low = 0;
    let high = this.history.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.history[middle] as CacheEvent).revision <= revision) low = middle + 1;
      else high = middle;
    }
    return this.history.slice(low);
  }

  connected(isConnected: boolean): void {
    this.reflector.send({ type: isConnected ? 'connected' : 'lost' });
  }

  stop(): void {
    this.reflector.stop();
    this.etcd.unwatch(this.watch);
  }

  private list(): void {
    const { prefix: key, prefixEnd: end } = this.resource;
    this.etcd.request({ type: 'range', query: { key, end } }, (answer, revision) => {
      if (answer.type !== 'range') {
        this.reflector.send({ type: 'failed' });
        return;
      }
      this.watchers.endAll();
      for (const { key: each } of [...this.entries.values()]) this.drop(each);
      for (const kv of answer.result.kvs) this.store(this.reader.read(kv));
      this.history = [];
      this.oldestRevision = revision;
      this.ownRevision = revision;
      this.reflector.send({ type: 'listed' });
    });
  }

  private follow(): void {
    const { prefix, prefixEnd } = this.resource;
    this.watch = this.etcd.watch(prefix, prefixEnd, this.ownRevision + 1, {
      onStart: (answer) => {
        if (answer.type !== 'error') return;
        const type = answer.compactRevision === undefined ? 'failed' : 'expired';
        this.reflector.send({ type });
      },
      events: (events) => {
        for (const event of events) this.applyEvent(event);
      },
    });
  }

  private applyEvent({ type, kv, previous: before }: StoreEvent): void {
    this.ownRevision = kv.modRevision;
    const known = this.entries.get(kv.key);
    if (type === 'PUT') {
      const entry = this.reader.read(kv);
      this.store(entry);
      this.publish(known === undefined ? 'ADDED' : 'MODIFIED', entry, known, kv.modRevision);
      return;
    }
    const last = known ?? (before === undefined ? undefined : this.reader.read(before));
    this.drop(kv.key);
    if (last === undefined) return;
    const object = atRevision(last.object, kv.modRevision);
    this.publish('DELETED', { ...last, object, modRevision: kv.modRevision }, last, kv.modRevision);
  }

  private publish(
    type: CacheEvent['type'],
    entry: StoredEntry,
    previous: StoredEntry | undefined,
    revision: number,
  ): void {
    const event: CacheEvent = { type, revision, at: this.site.now, entry, previous };
    this.history.push(event);
    if (this.history.length >= 2 * minHistory && this.isStale(this.history.length >> 1))
      this.trim();
    this.watchers.publish(event);
    this.listener?.(event);
  }

  private isStale(index: number): boolean {
    return (this.history[index] as CacheEvent).at < this.site.now - freshMs;
  }

  private trim(): void {
    let count = 0;
    const limit = this.history.length - minHistory;
    while (count < limit && this.isStale(count)) count += 1;
    if (count === 0) return;
    this.oldestRevision = (this.history[count - 1] as CacheEvent).revision;
    this.history = this.history.slice(count);
  }

  private store(entry: StoredEntry): void {
    this.changes += 1;
    const previous = this.entries.get(entry.key);
    if (previous === undefined) this.keys.add(entry.key);
    this.entries.set(entry.key, entry);
    this.index?.onUpsert(entry, previous);
  }

  private drop(key: string): void {
    const entry = this.entries.get(key);
    if (entry === undefined) return;
    this.changes += 1;
    this.entries.delete(key);
    this.index?.onDelete(entry);
    this.keys.delete(key);
  }
}
