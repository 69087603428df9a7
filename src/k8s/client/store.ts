/**
 * A cache of one kind's objects, by key and by indexes. Objects are the server's own, frozen and
 * shared: never change them. Follows client-go/tools/cache/thread_safe_store.go.
 */
import { type ApiObject, keyOf } from '../../api/object.ts';

/** Returns the index values of an object. */
export type IndexFunction<T> = (object: T) => readonly string[];

/** The read-only interface of a cache. */
export interface Lister<T extends ApiObject> {
  readonly size: number;
  get(key: string): T | undefined;
  /** All objects, in the order in which they were first seen. */
  list(): readonly T[];
  inNamespace(namespace: string): readonly T[];
  ownedBy(uid: string): readonly T[];
  /** Returns the objects with this value in an index (`onNode`, or one added with `addIndex`). */
  byIndex(index: string, value: string): readonly T[];
  /** Returns the objects with these keys that exist, in the order of `list`. */
  inOrder(keys: Iterable<string>): readonly T[];
  /** Returns a function that reads the changes from now on. */
  follow(): ChangeReader<T>;
}

/**
 * Returns the old and new versions of the objects that changed since its last call. Returns
 * undefined on the first call and after too many changes: then any object may have changed.
 */
export type ChangeReader<T> = () => readonly T[] | undefined;

/** The number of changed versions that a store keeps for its readers, at least. */
const changesKept = 1_024;

type Index<T> = Map<string, Map<string, T>>;

const none: readonly never[] = [];

export class Store<T extends ApiObject> implements Lister<T> {
  private readonly objects = new Map<string, T>();
  private readonly functions = new Map<string, IndexFunction<T>>();
  private readonly indexes = new Map<string, Index<T>>();
  /** Numbers the keys in the order of `objects`. */
  private readonly positions = new Map<string, number>();
  private nextPosition = 0;
  /** The latest changed versions. Undefined until there is a reader. */
  private changes: T[] | undefined;
  private droppedChanges = 0;

  constructor(indexes: Readonly<Record<string, IndexFunction<T>>> = standardIndexes) {
    for (const name in indexes) this.addIndex(name, indexes[name] as IndexFunction<T>);
  }

  get size(): number {
    return this.objects.size;
  }

  get(key: string): T | undefined {
    return this.objects.get(key);
  }

  list(): readonly T[] {
    return [...this.objects.values()];
  }

  keys(): readonly string[] {
    return [...this.objects.keys()];
  }

  inNamespace(namespace: string): readonly T[] {
    return this.byIndex('namespace', namespace);
  }

  ownedBy(uid: string): readonly T[] {
    return this.byIndex('owner', uid);
  }

  byIndex(index: string, value: string): readonly T[] {
    const found = this.indexes.get(index)?.get(value);
    return found === undefined ? none : [...found.values()];
  }

  inOrder(keys: Iterable<string>): readonly T[] {
    const { objects, positions } = this;
    return [...keys]
      .filter((key) => objects.has(key))
      .sort((a, b) => (positions.get(a) as number) - (positions.get(b) as number))
      .map((key) => objects.get(key) as T);
  }

  follow(): ChangeReader<T> {
    const changes = (this.changes ??= []);
    let seen = -1;
    return () => {
      const start = seen - this.droppedChanges;
      seen = this.droppedChanges + changes.length;
      return start < 0 ? undefined : changes.slice(start);
    };
  }

  /** Adds an index over the current and future objects. */
  addIndex(name: string, valuesOf: IndexFunction<T>): void {
    if (this.functions.has(name)) return;
    this.functions.set(name, valuesOf);
    const index: Index<T> = new Map();
    this.indexes.set(name, index);
    for (const [key, object] of this.objects) addToIndex(index, valuesOf(object), key, object);
  }

  /** Adds or replaces an object. Returns the replaced one. */
  put(object: T): T | undefined {
    const key = keyOf(object);
    const old = this.objects.get(key);
    this.objects.set(key, object);
    if (old === undefined) this.positions.set(key, this.nextPosition++);
    else this.logChange(old);
    this.logChange(object);
    for (const [name, index] of this.indexes) {
      const valuesOf = this.functions.get(name) as IndexFunction<T>;
      const after = valuesOf(object);
      if (old !== undefined) {
        for (const value of valuesOf(old)) {
          if (!after.includes(value)) removeFromIndex(index, value, key);
        }
      }
      addToIndex(index, after, key, object);
    }
    return old;
  }

  /** Removes an object and returns it. */
  remove(key: string): T | undefined {
    const old = this.objects.get(key);
    if (old === undefined) return undefined;
    this.objects.delete(key);
    this.positions.delete(key);
    this.logChange(old);
    for (const [name, index] of this.indexes) {
      const valuesOf = this.functions.get(name) as IndexFunction<T>;
      for (const value of valuesOf(old)) removeFromIndex(index, value, key);
    }
    return old;
  }

  private logChange(object: T): void {
    if (this.changes?.push(object) !== 2 * changesKept) return;
    this.changes.splice(0, changesKept);
    this.droppedChanges += changesKept;
  }
}

function addToIndex<T>(index: Index<T>, values: readonly string[], key: string, object: T): void {
  for (const value of values) {
    const objects = index.get(value);
    if (objects === undefined) index.set(value, new Map([[key, object]]));
    else objects.set(key, object);
  }
}

function removeFromIndex<T>(index: Index<T>, value: string, key: string): void {
  const objects = index.get(value);
  objects?.delete(key);
  if (objects?.size === 0) index.delete(value);
}

/** By namespace, by the uid of each owner, and (Pods) by the node they are bound to. */
const standardIndexes: Readonly<Record<string, IndexFunction<ApiObject>>> = {
  namespace: ({ metadata: { namespace } }) => (namespace === undefined ? none : [namespace]),
  owner: ({ metadata: { ownerReferences } }) => ownerReferences?.map(({ uid }) => uid) ?? none,
  onNode: (object) => {
    if (object.kind !== 'Pod') return none;
    const { nodeName } = (object as { spec?: { nodeName?: string } }).spec ?? {};
    return nodeName ? [nodeName] : none;
  },
};
