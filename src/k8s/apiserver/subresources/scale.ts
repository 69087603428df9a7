/**
 * The scale subresource, which exposes only a workload's replicas. Follows
 * pkg/registry/apps/deployment/storage/storage.go (ScaleREST).
 */
import type { Kind } from '../../../api/kind.ts';
import { ageDescription, nameDescription } from '../../../api/kinds/column-descriptions.ts';
import { ageColumn, integer, nameColumn } from '../../../api/kinds/columns.ts';
import type { ApiObject } from '../../../api/object.ts';
import { type Json, type JsonObject, isObject } from '../../../lib/json.ts';
import { invalid } from '../../../api/field.ts';
import { jsonPatch, mergePatch, strategicMerge } from '../../../api/patch/index.ts';
import {
  StatusError,
  badRequest,
  conflict,
  invalidObject,
  unsupportedMediaType,
} from '../../../api/status.ts';
import { type IncludeObject, buildTable, partialObject } from '../../../api/table.ts';
import type { Scale } from '../../../api/types.gen.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import type { ApiResponse } from '../../client/wire.ts';
import { beforeUpdate } from '../before-update.ts';
import { type RequestContext, jsonResponse, header, param } from '../request-context.ts';
import { formOf } from '../present.ts';
import { parseBody } from '../read-body.ts';
import type { Resource } from '../resource.ts';
import type { StoredEntry } from '../stored.ts';
import { findEntry } from '../verbs/get.ts';
import { type WriteOptions, writeOptions } from '../write-options.ts';
import { type UpdateResult, updateObject } from '../updating.ts';
import { jsonKind } from '../../../lib/go/json.ts';

const schema = 'io.k8s.api.autoscaling.v1.Scale';

export function* getScale(context: RequestContext): Coroutine<ApiResponse> {
  const resource = context.route.resource as Resource;
  const { object } = yield* findEntry(context, resource);
  return jsonResponse(context, 200, presentScale(context, scaleOf(resource, object)));
}

export function* updateScale(context: RequestContext): Coroutine<ApiResponse> {
  const data = parseBody(context);
  if (!isObject(data)) throw new StatusError(badRequest('not a Scale object'));
  return yield* write(context, writeOptions(context, 'UpdateOptions'), () => data);
}

export function* patchScale(context: RequestContext): Coroutine<ApiResponse> {
  const type = header(context, 'content-type').split(';')[0]?.trim() ?? '';
  const body = context.request.body ?? null;
  const merge = merges[type];
  if (merge === undefined) throw new StatusError(unsupportedMediaType(Object.keys(merges)));
  return yield* write(
    context,
    writeOptions(context, 'PatchOptions'),
    (scale) => merge(scale, body) as JsonObject,
  );
}

const merges: Readonly<Record<string, (scale: JsonObject, body: Json) => Json>> = {
  'application/json-patch+json': jsonPatch,
  'application/merge-patch+json': mergePatch,
  'application/strategic-merge-patch+json': (scale, body) =>
    strategicMerge(schema, scale, body as JsonObject),
};

function* write(
  context: RequestContext,
  options: WriteOptions,
  wanted: (scale: JsonObject) => JsonObject,
): Coroutine<ApiResponse> {
  const resource = context.route.resource as Resource;
  const { namespace, name } = context.route;
  const entry = yield* updateObject(context, {
    resource,
    key: resource.key(namespace, name),
    name,
    subresource: 'scale',
    options,
    change: (current) => rescaled(context, resource, current, wanted, options),
  });
  return jsonResponse(context, 200, presentScale(context, scaleOf(resource, entry.object)));
}

function* rescaled(
  context: RequestContext,
  resource: Resource,
  current: StoredEntry,
  wanted: (scale: JsonObject) => JsonObject,
  options: WriteOptions,
): Coroutine<UpdateResult> {
  const { kind } = resource;
  const scale = wanted(scaleOf(resource, current.object));
  const metadata = (scale['metadata'] ?? {}) as { resourceVersion?: string; name?: string };
  const { name, resourceVersion } = current.object.metadata;
  if (metadata.resourceVersion && metadata.resourceVersion !== resourceVersion) {
    throw new StatusError(conflict(kind, name));
  }
  const replicas = replicasIn(context, scale);
  if (replicas < 0) {
    throw new StatusError(
      invalidObject({ group: 'autoscaling', kind: 'Scale' }, name, [
        invalid('spec.replicas', replicas, 'must be greater than or equal to 0'),
      ]),
    );
  }
  const next = kind.scale?.withReplicas(current.object, replicas) ?? current.object;
  return yield* beforeUpdate(context, resource, next, current, options);
}

/** Returns `spec.replicas`. Throws if it is not a 32-bit integer. */
function replicasIn({ request }: RequestContext, scale: JsonObject): number {
  const replicas = ((scale['spec'] ?? {}) as JsonObject)['replicas'] ?? 0;
  if (typeof replicas === 'number' && (replicas | 0) === replicas) return replicas;
  const what = typeof replicas === 'number' ? `number ${replicas}` : jsonKind(replicas);
  const problem = `json: cannot unmarshal ${what} into Go struct field ScaleSpec.spec.replicas of type int32`;
  throw new StatusError(
    request.method === 'PATCH'
      ? invalidObject({ group: '', kind: '' }, '', [
          invalid('patch', JSON.stringify(scale), problem),
        ])
      : badRequest(`Scale in version "v1" cannot be handled as a Scale: ${problem}`),
  );
}

/** Formats a Scale as the client asked. `kubectl get --subresource=scale` asks for a Table. */
function presentScale(context: RequestContext, scale: JsonObject): Json {
  const form = formOf(context);
  if (form === 'object') return scale;
  const object = scale as unknown as Scale;
  const { metadata } = object;
  if (form === 'metadata') return partialObject(metadata);
  return buildTable(scaleKind, [object], {
    nowMs: context.server.site.clock,
    release: context.server.release,
    includeObject: (param(context, 'includeObject') || 'Metadata') as IncludeObject,
    metadata: { resourceVersion: metadata.resourceVersion },
  }) as unknown as Json;
}

/** The columns of a Scale's Table (printers.go, printScale). */
const scaleKind = {
  columns: [
    { ...nameColumn, description: nameDescription },
    {
      ...integer('Desired', ({ spec }: Scale) => spec?.replicas ?? 0),
      description: 'How many replicas should exist.',
    },
    {
      ...integer('Available', ({ status }: Scale) => status?.replicas ?? 0),
      description: 'How many replicas exist.',
    },
    { ...ageColumn, description: ageDescription },
  ],
} as unknown as Kind;

function scaleOf({ kind }: Resource, object: ApiObject): JsonObject {
  const { name, namespace, uid, resourceVersion, creationTimestamp } = object.metadata;
  const rules = kind.scale;
  const replicas = rules?.replicas(object) ?? 0;
  const selector = rules?.selector(object) ?? '';
  return {
    kind: 'Scale',
    apiVersion: 'autoscaling/v1',
    metadata: {
      name,
      ...(namespace === undefined ? {} : { namespace }),
      uid,
      resourceVersion,
      creationTimestamp,
    },
    spec: replicas === 0 ? {} : { replicas },
    status: {
      replicas: rules?.statusReplicas(object) ?? 0,
      ...(selector === '' ? {} : { selector }),
    },
  };
}
