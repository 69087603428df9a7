/**
 * A resource's watchers, indexed by what they watch. A kubelet watches its node's Pods, and
 * `kubectl wait` watches one name. With the index, an event stays cheap even with 5,000 watchers.
 * Follows apiserver pkg/storage/cacher/cacher.go (indexedWatchers).
 */
import { exactValue, type FieldSelector, matchesFields } from '../../api/field-selectors.ts';
import type { Kind } from '../../api/kind.ts';
import type { ApiObject } from '../../api/object.ts';
import { matches, type Selector } from '../../api/selectors.ts';
import type { WatchEvent } from '../client/wire.ts';
import type { CacheEvent } from './cacher.ts';
import { type StoredEntry, atRevision } from './stored.ts';

/** Selects the objects of a watch or list. */
export interface WatchFilter {
  /** `''` is all namespaces. */
  readonly namespace: string;
  readonly labels: Selector | undefined;
  readonly fields: FieldSelector | undefined;
}

export interface Watcher {
  readonly filter: WatchFilter;
  /** Receives each matching change, with the event type that applies to this watcher. */
  readonly notify: (type: WatchEvent['type'], entry: StoredEntry) => void;
  /** Ends the watch because the cache was reset. The client must list again. */
  readonly end: () => void;
}

/** Whether an object matches a filter. */
export function matchesFilter(kind: Kind, filter: WatchFilter, object: ApiObject): boolean {
  const { namespace, labels, fields } = filter;
  const { metadata } = object;
  if (namespace !== '' && metadata.namespace !== namespace) return false;
  if (labels !== undefined && !matches(labels, metadata.labels)) return false;
  return fields === undefined || matchesFields(fields, fieldsOf(kind, object));
}

function fieldsOf(kind: Kind, object: ApiObject): Readonly<Record<string, string>> {
  const { name, namespace = '' } = object.metadata;
  // Each call of `selectableFields` returns a new object.
  const fields = kind.selectableFields?.(object) ?? {};
  fields['metadata.name'] = name;
  fields['metadata.namespace'] = namespace;
  return fields;
}

export class WatcherIndex {
  private readonly kind: Kind;
  private readonly groups = new Map<string, Set<Watcher>>();
  count = 0;

  constructor(kind: Kind) {
    this.kind = kind;
  }

  add(watcher: Watcher): void {
    const group = groupOf(watcher.filter);
    const same = this.groups.get(group);
    if (same === undefined) this.groups.set(group, new Set([watcher]));
    else same.add(watcher);
    this.count += 1;
  }

  remove(watcher: Watcher): void {
    const group = groupOf(watcher.filter);
    const same = this.groups.get(group);
    if (same?.delete(watcher) !== true) return;
    if (same.size === 0) this.groups.delete(group);
    this.count -= 1;
  }

  /** Ends all watches, because the cache has lost its history. */
  endAll(): void {
    const all = [...this.groups.values()].flatMap((group) => [...group]);
    this.groups.clear();
    this.count = 0;
    for (const watcher of all) watcher.end();
  }

  publish(event: CacheEvent): void {
    if (this.count === 0) return;
    const { metadata } = event.entry.object;
    this.notifyGroup('', event);
    this.notifyGroup(`ns ${metadata.namespace ?? ''}`, event);
    this.notifyGroup(`name ${metadata.name}`, event);
    const node = nodeOf(event.entry.object);
    if (node !== '') this.notifyGroup(`node ${node}`, event);
    const before = event.previous === undefined ? '' : nodeOf(event.previous.object);
    if (before !== '' && before !== node) this.notifyGroup(`node ${before}`, event);
  }

  private notifyGroup(group: string, event: CacheEvent): void {
    const watchers = this.groups.get(group);
    if (watchers === undefined) return;
    for (const watcher of watchers) notifyWatcher(this.kind, watcher, event);
  }
}

/**
 * Sends a change to one watcher. An object that starts to match is ADDED, and one that stops is
 * DELETED.
 */
export function notifyWatcher(kind: Kind, { filter, notify }: Watcher, event: CacheEvent): void {
  const { type, entry, previous } = event;
  const is = type !== 'DELETED' && matchesFilter(kind, filter, entry.object);
  const was = previous !== undefined && matchesFilter(kind, filter, previous.object);
  if (is) notify(was ? 'MODIFIED' : 'ADDED', entry);
  else if (was) notify('DELETED', type === 'DELETED' ? entry : lastSeen(previous, event));
}

/** Returns the last matching state of an object, at the revision at which it stopped matching. */
const lastSeen = (previous: StoredEntry, { revision }: CacheEvent): StoredEntry => ({
  ...previous,
  object: atRevision(previous.object, revision),
  modRevision: revision,
});

function groupOf({ namespace, fields }: WatchFilter): string {
  if (fields !== undefined) {
    const name = exactValue(fields, 'metadata.name');
    if (name !== undefined) return `name ${name}`;
    const node = exactValue(fields, 'spec.nodeName');
    if (node !== undefined && node !== '') return `node ${node}`;
  }
  return namespace === '' ? '' : `ns ${namespace}`;
}

const nodeOf = ({ spec }: ApiObject & { readonly spec?: { readonly nodeName?: string } }): string =>
  spec?.nodeName ?? '';
