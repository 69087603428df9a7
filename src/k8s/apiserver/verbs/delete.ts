/**
 * The delete verbs: immediate, graceful (Pods), or delayed by finalizers. Follows apiserver
 * pkg/registry/generic/registry/store.go (Delete) and pkg/registry/rest/delete.go.
 */
import { type Json, type JsonObject, isObject } from '../../../lib/json.ts';
import { type FieldError, invalid, notSupported } from '../../../api/field.ts';
import { StatusError, invalidObject, success } from '../../../api/status.ts';
import type { ApiResponse } from '../../client/wire.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { admitRemoval } from '../write-stages.ts';
import { type DeleteOptions, deleteObject } from '../deletion.ts';
import { type RequestContext, jsonResponse, intParam, param } from '../request-context.ts';
import { present, presentList } from '../present.ts';
import { parseBody } from '../read-body.ts';
import type { Resource } from '../resource.ts';
import { parseFilter } from '../list-options.ts';
import type { StoredEntry } from '../stored.ts';
import { listEntries } from './list.ts';

/** Kinds whose deletion returns the deleted object instead of a Status. */
const returnsObject = new Set([
  'Namespace',
  'Pod',
  'PodTemplate',
  'PersistentVolume',
  'PersistentVolumeClaim',
  'ResourceQuota',
  'Service',
  'ServiceAccount',
  'CSIDriver',
  'CSINode',
  'StorageClass',
  'VolumeAttachment',
]);

export function* deleteOne(context: RequestContext): Coroutine<ApiResponse> {
  const resource = context.route.resource as Resource;
  const { namespace, name } = context.route;
  const options = readOptions(context);
  yield* admitRemoval({ context, resource, operation: 'DELETE' });
  const { entry, isGone } = yield* deleteObject(
    context,
    resource,
    { key: resource.key(namespace, name), name },
    options,
  );
  warnOfOrphans(context, resource, options);
  return jsonResponse(context, 200, deletedBody(context, resource, entry, isGone));
}

function warnOfOrphans(
  { warnings }: RequestContext,
  { kind }: Resource,
  { policy }: DeleteOptions,
): void {
  if (policy === undefined && kind.group === 'batch' && kind.kind === 'Job')
    warnings.push(
      'child pods are preserved by default when jobs are deleted; set propagationPolicy=Background to remove them or set propagationPolicy=Orphan to suppress this warning',
    );
}

function deletedBody(
  context: RequestContext,
  resource: Resource,
  entry: StoredEntry,
  isGone: boolean,
): Json {
  const { kind } = resource;
  if (!isGone || returnsObject.has(kind.kind)) return present(context, resource, entry);
  const { name, uid } = entry.object.metadata;
  const status = success({
    name,
    ...(kind.group === '' ? {} : { group: kind.group }),
    kind: kind.plural,
    uid,
  });
  return status as unknown as Json;
}

/** Deletes the objects that a list would return, one by one. As upstream, it is not atomic. */
export function* deleteCollection(context: RequestContext): Coroutine<ApiResponse> {
  const resource = context.route.resource as Resource;
  const options = readOptions(context);
  const { entries, metadata } = yield* listEntries(
    context,
    resource,
    parseFilter(context, resource),
  );
  for (const { key, object } of entries) {
    const target = { key, name: object.metadata.name };
    // Admission checks each object as if it were deleted alone.
    const { name, namespace = '' } = object.metadata;
    const one = { ...context, route: { ...context.route, name, namespace, verb: 'delete' } };
    yield* admitRemoval({ context: one, resource, operation: 'DELETE' });
    try {
      yield* deleteObject(context, resource, target, options);
    } catch (problem) {
      // An object that is already gone is not an error.
      if (!(problem instanceof StatusError) || problem.status.code !== 404) throw problem;
    }
  }
  if (entries.length > 0) warnOfOrphans(context, resource, options);
  return jsonResponse(context, 200, presentList(context, resource, entries, metadata));
}

const policies = ['Foreground', 'Background', 'Orphan'];

/** Reads the DeleteOptions from the body, or else from the query. */
function readOptions(context: RequestContext): DeleteOptions {
  const data =
    context.request.body === undefined || context.request.body === null
      ? undefined
      : parseBody(context);
  const body: JsonObject = isObject(data) ? data : fromQuery(context);
  const { preconditions, orphanDependents, propagationPolicy, gracePeriodSeconds } = body;
  const dryRun =
    (body['dryRun'] as readonly string[] | undefined) ??
    (param(context, 'dryRun') === '' ? [] : [param(context, 'dryRun')]);
  const errors: FieldError[] = [];
  if (orphanDependents !== undefined && propagationPolicy !== undefined) {
    errors.push(
      invalid(
        'propagationPolicy',
        propagationPolicy,
        'orphanDependents and deletionPropagation cannot be both set',
      ),
    );
  }
  if (propagationPolicy !== undefined && !policies.includes(propagationPolicy as string)) {
    errors.push(notSupported('propagationPolicy', propagationPolicy, [...policies, 'nil']));
  }
  if (dryRun.some((one) => one !== 'All')) errors.push(notSupported('dryRun', dryRun, ['All']));
  if (errors.length > 0) {
    throw new StatusError(
      invalidObject({ group: 'meta.k8s.io', kind: 'DeleteOptions' }, '', errors),
    );
  }
  return {
    isDryRun: dryRun.length > 0,
    gracePeriodSeconds: gracePeriodSeconds as number | undefined,
    policy:
      orphanDependents === undefined
        ? (propagationPolicy as DeleteOptions['policy'])
        : orphanDependents
          ? 'Orphan'
          : 'Background',
    preconditions: (preconditions ?? {}) as DeleteOptions['preconditions'],
  };
}

function fromQuery(context: RequestContext): JsonObject {
  const policy = param(context, 'propagationPolicy');
  const grace = param(context, 'gracePeriodSeconds');
  return {
    ...(policy === '' ? {} : { propagationPolicy: policy }),
    ...(grace === '' ? {} : { gracePeriodSeconds: intParam(context, 'gracePeriodSeconds') }),
  };
}
