/**
 * Deleting: at once, with a period of grace (Pods), or as far as finalizers let it.
 * Follows apiserver pkg/registry/generic/registry/store.go (Delete) and pkg/registry/rest/delete.go.
 */
import { type Json, type JsonObject, isObject } from '../../../lib/json.ts';
import { type FieldError, invalid, notSupported } from '../../../api/field.ts';
import { StatusError, invalidObject, success } from '../../../api/status.ts';
import type { ApiResponse } from '../../client/wire.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { runValidation } from '../admission/index.ts';
import { type DeleteOptions, deleteObject } from '../deletion.ts';
import { type RequestContext, answer, intParam, param } from '../request-context.ts';
import { present, presentList } from '../present.ts';
import { readData } from '../read-body.ts';
import type { Resource } from '../resource.ts';
import { interestOf } from '../selection.ts';
import type { Entry } from '../stored.ts';
import { listEntries } from './list.ts';

/** Kinds whose deletion answers with the object that was, not with a Status. */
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
  yield* runValidation({ context, resource, operation: 'DELETE' });
  const { entry, isGone } = yield* deleteObject(
    context,
    resource,
    { key: resource.key(namespace, name), name },
    options,
  );
  return answer(context, 200, deletedBody(context, resource, entry, isGone));
}

function deletedBody(
  context: RequestContext,
  resource: Resource,
  entry: Entry,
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

/** Deletes one by one what a list would show; not all or nothing, as upstream's is not. */
export function* deleteCollection(context: RequestContext): Coroutine<ApiResponse> {
  const resource = context.route.resource as Resource;
  const options = readOptions(context);
  const { entries, metadata } = yield* listEntries(
    context,
    resource,
    interestOf(context, resource),
  );
  for (const { key, object } of entries) {
    const target = { key, name: object.metadata.name };
    // Admission has its say of each, as of an object that is deleted alone.
    const { name, namespace = '' } = object.metadata;
    const one = { ...context, route: { ...context.route, name, namespace, verb: 'delete' } };
    yield* runValidation({ context: one, resource, operation: 'DELETE' });
    try {
      yield* deleteObject(context, resource, target, options);
    } catch (problem) {
      // Someone else was faster: it is gone, which is all that was asked for.
      if (!(problem instanceof StatusError) || problem.status.code !== 404) throw problem;
    }
  }
  return answer(context, 200, presentList(context, resource, entries, metadata));
}

const policies = ['Foreground', 'Background', 'Orphan'];

/** DeleteOptions: in the body, or else in the query. */
export function readOptions(context: RequestContext): DeleteOptions {
  const data =
    context.request.body === undefined || context.request.body === null
      ? undefined
      : readData(context);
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
