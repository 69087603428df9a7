/**
 * Deletes one object, with grace periods and finalizers. Follows apiserver
 * pkg/registry/rest/delete.go (BeforeDelete) and pkg/registry/generic/registry/store.go
 * (updateForGracefulDeletionAndFinalizers).
 */
import { isDeepEqual } from '../../api/equal.ts';
import type { ApiObject, ObjectMeta } from '../../api/object.ts';
import { StatusError, conflict, notFound } from '../../api/status.ts';
import { formatTime, parseTime } from '../../kernel/calendar.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { asTerminating, withCleanup } from './crd/deleting.ts';
import type { RequestContext } from './request-context.ts';
import type { Resource } from './resource.ts';
import type { StoredEntry } from './stored.ts';
import { readEntry, removeEntry } from './storage.ts';
import { type UpdateResult, updateObject } from './updating.ts';

export interface DeleteOptions {
  readonly isDryRun: boolean;
  readonly gracePeriodSeconds: number | undefined;
  readonly policy: 'Background' | 'Foreground' | 'Orphan' | undefined;
  readonly preconditions: { readonly uid?: string; readonly resourceVersion?: string };
}

export interface DeleteTarget {
  readonly key: string;
  readonly name: string;
}

export interface DeleteResult {
  /** The object's last state. */
  readonly entry: StoredEntry;
  /** False if the object still exists, because of a grace period or finalizers. */
  readonly isGone: boolean;
}

const orphan = 'orphan';
const foreground = 'foregroundDeletion';

/**
 * Deletes an object or marks it for deletion. Throws NotFound, or Conflict if a precondition fails.
 */
export function* deleteObject(
  context: RequestContext,
  resource: Resource,
  target: DeleteTarget,
  options: DeleteOptions,
): Coroutine<DeleteResult> {
  let current = resource.cache.get(target.key);
  for (;;) {
    current ??= yield* readEntry(context, target.key);
    if (current === undefined) throw new StatusError(notFound(resource.kind, target.name));
    const outcome = yield* tryDelete(context, resource, target, options, current);
    if (outcome !== 'stale') return outcome;
    current = undefined;
  }
}

function* tryDelete(
  context: RequestContext,
  resource: Resource,
  target: DeleteTarget,
  options: DeleteOptions,
  current: StoredEntry,
): Coroutine<DeleteResult | 'stale'> {
  const latest =
    options.preconditions.uid === undefined && options.preconditions.resourceVersion === undefined
      ? current
      : yield* readEntry(context, target.key);
  if (latest === undefined) throw new StatusError(notFound(resource.kind, target.name));
  checkPreconditions(resource, latest.object, options);
  const marked = mark(context, resource, latest.object, options);
  if (marked === 'pending') return { entry: latest, isGone: false };
  const { object, isImmediate } = marked;
  const isHeld = (object.metadata.finalizers?.length ?? 0) > 0 || isNamespaceHeld(object);
  if (isImmediate && !isHeld) {
    if (options.isDryRun) return { entry: latest, isGone: true };
    // An object with a grace period is marked first even so. Watchers see the mark, then the
    // deletion.
    const last =
      object === latest.object
        ? latest
        : yield* markObject(context, resource, target, options, latest, object);
    const isGone = yield* removeEntry(context, resource, last);
    return isGone ? { entry: last, isGone } : 'stale';
  }
  const next = isImmediate ? markAsDeleting(context, object) : object;
  return {
    entry: yield* markObject(context, resource, target, options, latest, next),
    isGone: false,
  };
}

/** Stores the object with its deletion mark. */
function* markObject(
  context: RequestContext,
  resource: Resource,
  target: DeleteTarget,
  options: DeleteOptions,
  latest: StoredEntry,
  next: ApiObject,
): Coroutine<StoredEntry> {
  return yield* updateObject(context, {
    resource,
    key: target.key,
    name: target.name,
    subresource: '',
    options: {
      isDryRun: options.isDryRun,
      manager: 'kube-apiserver',
      validation: 'Ignore',
      isForced: false,
    },
    change: (now) => markAgain(context, resource, now, latest, next, options),
  });
}

/** Recomputes the deletion mark if the object has changed in the meantime. */
// oxlint-disable-next-line require-yield -- a change is a coroutine, whether or not it has to wait
function* markAgain(
  context: RequestContext,
  resource: Resource,
  now: StoredEntry,
  latest: StoredEntry,
  next: ApiObject,
  options: DeleteOptions,
): Coroutine<UpdateResult> {
  if (now.modRevision === latest.modRevision) return { object: next };
  checkPreconditions(resource, now.object, options);
  const marked = mark(context, resource, now.object, options);
  if (marked === 'pending') return { object: now.object };
  return { object: marked.isImmediate ? markAsDeleting(context, marked.object) : marked.object };
}

function checkPreconditions(
  { kind }: Resource,
  { metadata }: ApiObject,
  { preconditions }: DeleteOptions,
): void {
  const { uid, resourceVersion } = preconditions;
  // Upstream puts the kind where the resource should be.
  const named = { group: kind.group, plural: kind.kind };
  if (uid !== undefined && uid !== metadata.uid) {
    throw new StatusError(
      conflict(
        named,
        metadata.name,
        `the UID in the precondition (${uid}) does not match the UID in record (${metadata.uid}). ` +
          'The object might have been deleted and then recreated',
      ),
    );
  }
  if (resourceVersion !== undefined && resourceVersion !== metadata.resourceVersion) {
    throw new StatusError(
      conflict(
        named,
        metadata.name,
        `the ResourceVersion in the precondition (${resourceVersion}) does not match the ` +
          `ResourceVersion in record (${metadata.resourceVersion}). The object might have been modified`,
      ),
    );
  }
}

type Marked = { readonly object: ApiObject; readonly isImmediate: boolean } | 'pending';

/**
 * Applies the options' grace period and finalizers. Returns `pending` if a deletion is already
 * under way.
 */
function mark(
  context: RequestContext,
  resource: Resource,
  object: ApiObject,
  options: DeleteOptions,
): Marked {
  const graceful = withGrace(context, resource, object, options);
  if (graceful === 'pending') return 'pending';
  const finalizers = withCleanup(
    graceful.object,
    collectorFinalizers(resource, graceful.object.metadata, options),
  );
  if (isDeepEqual(finalizers, graceful.object.metadata.finalizers ?? [])) return graceful;
  const { finalizers: _, ...metadata } = graceful.object.metadata;
  return {
    ...graceful,
    object: {
      ...graceful.object,
      metadata: (finalizers.length === 0 ? metadata : { ...metadata, finalizers }) as ObjectMeta,
    },
  };
}

function withGrace(
  context: RequestContext,
  { kind }: Resource,
  object: ApiObject,
  options: DeleteOptions,
): Marked {
  const { metadata } = object;
  if (kind.gracePeriodSeconds === undefined) return { object, isImmediate: true };
  const asked =
    options.gracePeriodSeconds === undefined || options.gracePeriodSeconds >= 0
      ? options.gracePeriodSeconds
      : 1;
  if (metadata.deletionTimestamp !== undefined) return shortenGracePeriod(context, object, asked);
  const natural = kind.gracePeriodSeconds(object);
  // An object that runs nowhere needs no grace period, whatever the client asked for.
  const seconds = natural === 0 ? 0 : (asked ?? natural);
  const at = formatTime(context.server.site.clock + seconds * 1000);
  const next = withDeletion(object, at, seconds);
  return { object: next, isImmediate: seconds === 0 };
}

/** Handles a repeated deletion, which can only shorten the grace period. */
function shortenGracePeriod(
  context: RequestContext,
  object: ApiObject,
  asked: number | undefined,
): Marked {
  const { metadata } = object;
  const before = metadata.deletionGracePeriodSeconds ?? 0;
  if (before === 0) return { object, isImmediate: true };
  if (asked === undefined || asked >= before) return 'pending';
  const begun = (parseTime(metadata.deletionTimestamp as string) ?? 0) - before * 1000;
  const { clock } = context.server.site;
  const due = begun + asked * 1000;
  const isPast = due < clock;
  const seconds = isPast && asked !== 0 ? 1 : asked;
  const next: ApiObject = {
    ...object,
    metadata: {
      ...metadata,
      deletionTimestamp: formatTime(isPast ? clock : due),
      deletionGracePeriodSeconds: seconds,
    },
  };
  return { object: next, isImmediate: seconds === 0 };
}

function withDeletion(object: ApiObject, at: string, seconds: number): ApiObject {
  const { generation = 0 } = object.metadata;
  return {
    ...object,
    metadata: {
      ...object.metadata,
      ...(generation > 0 ? { generation: generation + 1 } : {}),
      deletionTimestamp: at,
      deletionGracePeriodSeconds: seconds,
    },
  };
}

/** Marks an object that has no grace period but must wait for finalizers. */
function markAsDeleting(context: RequestContext, object: ApiObject): ApiObject {
  const { metadata } = object;
  const { clock } = context.server.site;
  if (metadata.deletionTimestamp === undefined) {
    const marked = withDeletion(object, formatTime(clock), 0);
    return asTerminating(withNamespacePhase(marked), formatTime(clock));
  }
  const due = parseTime(metadata.deletionTimestamp) ?? 0;
  return withNamespacePhase({
    ...object,
    metadata: {
      ...metadata,
      deletionGracePeriodSeconds: 0,
      ...(due > clock ? { deletionTimestamp: formatTime(clock) } : {}),
    },
  });
}

interface NamespaceLike extends ApiObject {
  readonly spec?: { readonly finalizers?: readonly string[] };
}

/** A Namespace has finalizers of its own, in its spec. */
const isNamespaceHeld = (object: NamespaceLike): boolean =>
  object.kind === 'Namespace' && (object.spec?.finalizers?.length ?? 0) > 0;

function withNamespacePhase(object: ApiObject): ApiObject {
  if (object.kind !== 'Namespace') return object;
  const { status } = object as ApiObject & { status?: object };
  return { ...object, status: { ...status, phase: 'Terminating' } } as ApiObject;
}

/** Kinds that the garbage collector does not handle (rest.Unsupported and similar). */
const uncollected = new Set(['Event', 'Namespace']);

/** Returns the finalizers that make the garbage collector apply the propagation policy. */
function collectorFinalizers(
  { kind }: Resource,
  { finalizers = [] }: ObjectMeta,
  { policy }: DeleteOptions,
): readonly string[] {
  if (uncollected.has(kind.kind)) return finalizers;
  const others = finalizers.filter((one) => one !== orphan && one !== foreground);
  const isOrphaning = policy === undefined ? finalizers.includes(orphan) : policy === 'Orphan';
  const isForeground =
    policy === undefined
      ? finalizers.includes(foreground) && !isOrphaning
      : policy === 'Foreground';
  return [...others, ...(isOrphaning ? [orphan] : []), ...(isForeground ? [foreground] : [])];
}
