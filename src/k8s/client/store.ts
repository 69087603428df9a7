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

/** The place of a key in the store. An update replaces its object, and leaves most indexes alone. */
interface Slot<T> {
  object: T;
  /** Numbers the slots in the order of their creation. */
  readonly position: number;
}

interface Index<T> {
  readonly valuesOf: IndexFunction<T>;
  readonly slots: Map<string, Set<Slot<T>>>;
}

const none: readonly never[] = [];

export class Store<T extends ApiObject> implements Lister<T> {
  private readonly slots = new Map<string, Slot<T>>();
  private readonly indexes = new Map<string, Index<T>>();
  private nextPosition = 0;
  /** The latest changed versions. Undefined until there is a reader. */
  private changes: T[] | undefined;
  private droppedChanges = 0;

  constructor(indexes: Readonly<Record<string, IndexFunction<T>>> = standardIndexes) {
    for (const name in indexes) this.addIndex(name, indexes[name] as IndexFunction<T>);
  }

  get size(): number {
    return this.slots.size;
  }

  get(key: string): T | undefined {
    return this.slots.get(key)?.object;
  }

  list(): readonly T[] {
    return objectsIn(this.slots.values());
  }

  keys(): readonly string[] {
    return [...this.slots.keys()];
  }

  inNamespace(namespace: string): readonly T[] {
    return this.byIndex('namespace', namespace);
  }

  ownedBy(uid: string): readonly T[] {
    return this.byIndex('owner', uid);
  }

  byIndex(index: string, value: string): readonly T[] {
    const found = this.indexes.get(index)?.slots.get(value);
    return found === undefined ? none : objectsIn(found);
  }

  inOrder(keys: Iterable<string>): readonly T[] {
    const slots = [...keys].map((key) => this.slots.get(key)).filter((slot) => slot !== undefined);
    return objectsIn(slots.sort((a, b) => a.position - b.position));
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
    if (this.indexes.has(name)) return;
    const index: Index<T> = { valuesOf, slots: new Map() };
    this.indexes.set(name, index);
    for (const slot of this.slots.values()) reindex(index, slot, none, valuesOf(slot.object));
  }

  /** Adds or replaces an object. Returns the replaced one. */
  put(object: T, key = keyOf(object)): T | undefined {
    let slot = this.slots.get(key);
    const old = slot?.object;
    if (slot === undefined) this.slots.set(key, (slot = { object, position: this.nextPosition++ }));
    else this.logChange(slot.object);
    slot.object = object;
    this.logChange(object);
    for (const index of this.indexes.values())
      reindex(index, slot, old === undefined ? none : index.valuesOf(old), index.valuesOf(object));
    return old;
  }

  /** Removes an object and returns it. */
  remove(key: string): T | undefined {
    const slot = this.slots.get(key);
    if (slot === undefined) return undefined;
    this.slots.delete(key);
    this.logChange(slot.object);
    for (const index of this.indexes.values())
      reindex(index, slot, index.valuesOf(slot.object), none);
    return slot.object;
  }

  private logChange(object: T): void {
    if (this.changes?.push(object) !== 2 * changesKept) return;
    this.changes.splice(0, changesKept);
    this.droppedChanges += changesKept;
  }
}

const objectsIn = <T>(slots: Iterable<Slot<T>>): T[] => [...slots].map(({ object }) => object);

/** Moves a slot from the index values that its object had to those that it has now. */
function reindex<T>(
  { slots }: Index<T>,
  slot: Slot<T>,
  before: readonly string[],
  after: readonly string[],
): void {
  if (before.length === after.length && after.length <= 1 && before[0] === after[0]) return;
  for (const value of before) {
    const others = after.includes(value) ? undefined : slots.get(value);
    if (others?.delete(slot) && others.size === 0) slots.delete(value);
  }
  for (const value of after) {
    const others = slots.get(value);
    if (others === undefined) slots.set(value, new Set([slot]));
    else others.add(slot);
  }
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
