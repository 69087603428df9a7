/**
 * Lazy managedFields. The real server computes them on every write (apimachinery
 * pkg/util/managedfields). Here a write only records its manager, time and objects, and the entries
 * are computed when a client asks for them, which is rare. The result is the same.
 */
import { type ManagedWrite, updateManagedFields } from '../../api/managed-fields.ts';
import type { ApiObject, ManagedFieldsEntry } from '../../api/object.ts';
import type { JsonObject } from '../../lib/json.ts';

export type ManagedFieldsEntries = readonly ManagedFieldsEntry[];

/** After this many pending writes the entries are computed, so that old objects can be freed. */
const pendingMax = 16;

interface Pending {
  readonly before: FieldHistory | undefined;
  readonly previous: ApiObject | undefined;
  readonly next: ApiObject;
  readonly write: ManagedWrite;
  /** How many writes in a row, up to this one, were renewals of a Lease by the same manager. */
  readonly renewals: number;
}

/**
 * Copying to another thread skips symbol keys and calls own getters. So the copy gets the entries,
 * and not a pending write's schema, which cannot be copied.
 */
const pendingWrite = Symbol('facts');
const ownEntries = {
  enumerable: true,
  get(this: FieldHistory): ManagedFieldsEntries {
    return this.compute();
  },
};

/** The writes to one object up to some revision, from which its managedFields are computed. */
export class FieldHistory {
  declare readonly entries: ManagedFieldsEntries;
  private known: ManagedFieldsEntries | undefined;
  declare private [pendingWrite]: Pending | undefined;
  private readonly depth: number;

  private constructor(known: ManagedFieldsEntries | undefined, pending: Pending | undefined) {
    this.known = known;
    this[pendingWrite] = pending;
    Object.defineProperty(this, 'entries', ownEntries);
    this.depth = (pending?.before?.waiting ?? 0) + 1;
  }

  /** Wraps entries that are already known, from an apply or from the client. */
  static of(entries: ManagedFieldsEntries): FieldHistory {
    return new FieldHistory(entries, undefined);
  }

  /** Records one more ordinary write. `previous` is undefined for a create. */
  static after(
    before: FieldHistory | undefined,
    previous: ApiObject | undefined,
    next: ApiObject,
    write: ManagedWrite,
  ): FieldHistory {
    const last = before?.[pendingWrite];
    const earlier = last?.write.manager === write.manager ? last.renewals : 0;
    const renewals = isRenewal(previous, next) ? earlier + 1 : 0;
    // A renewal between two others leaves no trace: the next one claims the same field.
    const base = renewals > 2 ? last?.before : before;
    const history = new FieldHistory(undefined, { before: base, previous, next, write, renewals });
    if (history.depth > pendingMax) history.compute();
    return history;
  }

  /**
   * Restores a history copied from an etcd member in another thread, which has entries but no
   * methods.
   */
  static revive(history: FieldHistory | undefined): FieldHistory | undefined {
    if (history === undefined || history.constructor === FieldHistory) return history;
    return FieldHistory.of(history.entries);
  }

  /** Serializes as its entries, for snapshot files, whether or not they were computed before. */
  toJSON(): { readonly entries: ManagedFieldsEntries } {
    return { entries: this.entries };
  }

  private get waiting(): number {
    return this.known === undefined ? this.depth : 0;
  }

  /** Computes the entries, once. */
  compute(): ManagedFieldsEntries {
    if (this.known !== undefined) return this.known;
    const { before, previous, next, write } = this[pendingWrite] as Pending;
    const base =
      previous === undefined ? undefined : withManagedFields(previous, before?.entries ?? []);
    this.known = updateManagedFields(base, next, write).metadata.managedFields ?? [];
    this[pendingWrite] = undefined;
    return this.known;
  }
}

/** Whether a write changes nothing but a Lease's renewTime. */
export function isRenewal(previous: ApiObject | undefined, next: ApiObject): boolean {
  if (previous?.metadata !== next.metadata || next.apiVersion !== 'coordination.k8s.io/v1')
    return false;
  const { spec: before = {} } = previous as { spec?: JsonObject };
  const { spec: after = {} } = next as { spec?: JsonObject };
  const { renewTime } = after;
  if (renewTime === undefined || renewTime === before['renewTime']) return false;
  for (const key in after) if (key !== 'renewTime' && after[key] !== before[key]) return false;
  for (const key in before) if (after[key] === undefined) return false;
  return true;
}

/** Returns the object with these managedFields. An empty list is omitted. */
function withManagedFields(object: ApiObject, entries: ManagedFieldsEntries): ApiObject {
  const { managedFields: _, ...metadata } = object.metadata;
  return {
    ...object,
    metadata: entries.length === 0 ? metadata : { ...metadata, managedFields: entries },
  };
}

const complete = new WeakMap<ApiObject, ApiObject>();

/** Returns the object with its managedFields, for clients that want them. */
export function withHistory(object: ApiObject, history: FieldHistory | undefined): ApiObject {
  if (history === undefined) return object;
  const known = complete.get(object);
  if (known !== undefined) return known;
  const full = withManagedFields(object, history.entries);
  Object.freeze(full.metadata);
  Object.freeze(full);
  complete.set(object, full);
  return full;
}
