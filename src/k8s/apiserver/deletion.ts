/**
 * Deletes one object, with grace periods and finalizers.
 * The rules are those of apiserver pkg/registry/generic/registry/store.go.
 */
import { StatusError, conflict, notFound } from '../../api/status.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { loopbackOptions } from './write-options.ts';
import { type DeletionPlan, type DeletionTerms, asExpired, planDeletion } from './deletion-plan.ts';
import type { RequestContext } from './request-context.ts';
import type { Resource } from './resource.ts';
import { readEntry, removeEntry } from './storage.ts';
import type { StoredEntry } from './stored.ts';
import { updateObject } from './updating.ts';

export interface DeleteOptions extends DeletionTerms {
  readonly isDryRun: boolean;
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

/**
 * Deletes an object or marks it for deletion. Throws NotFound, or Conflict if a precondition fails.
 */
export function* deleteObject(
  context: RequestContext,
  resource: Resource,
  { key, name }: DeleteTarget,
  options: DeleteOptions,
): Coroutine<DeleteResult> {
  const { site } = context.server;
  const { isDryRun, preconditions } = options;
  const isConditional = preconditionFields.some(({ field }) => preconditions[field] !== undefined);
  for (let cached = resource.cache.get(key); ; cached = undefined) {
    const known = cached ?? (yield* readEntry(context, key));
    const judged = known && isConditional ? yield* readEntry(context, key) : known;
    if (judged === undefined) throw new StatusError(notFound(resource.kind, name));
    const { waitsFor, object } = judge(resource, judged, options, site.clock);
    const isGone = waitsFor === 'nothing';
    if (isGone && isDryRun) return { entry: judged, isGone };
    let entry = judged;
    if (object !== judged.object) {
      entry = yield* updateObject(context, {
        resource,
        key,
        name,
        subresource: '',
        options: { ...loopbackOptions, isDryRun },
        *change(base) {
          if (base.modRevision === judged.modRevision) return { object };
          const plan = judge(resource, base, options, site.clock);
          return {
            object: plan.waitsFor === 'nothing' ? asExpired(plan.object, site.clock) : plan.object,
          };
        },
      });
    }
    if (!isGone || (yield* removeEntry(context, resource, entry))) return { entry, isGone };
  }
}

const preconditionFields = [
  { field: 'uid', title: 'UID', cause: 'deleted and then recreated' },
  { field: 'resourceVersion', title: 'ResourceVersion', cause: 'modified' },
] as const;

/** Plans the deletion of an entry. Throws Conflict if it fails a precondition. */
function judge(
  { kind }: Resource,
  { object }: StoredEntry,
  options: DeleteOptions,
  now: number,
): DeletionPlan {
  for (const { field, title, cause } of preconditionFields) {
    const given = options.preconditions[field];
    const actual = object.metadata[field];
    if (given === undefined || given === actual) continue;
    const text = `the ${title} in the precondition (${given}) does not match the ${title} in record (${actual}). The object might have been ${cause}`;
    // The real server also shows the kind here, not the resource.
    throw new StatusError(
      conflict({ group: kind.group, plural: kind.kind }, object.metadata.name, text),
    );
  }
  return planDeletion(kind, object, options, now);
}
