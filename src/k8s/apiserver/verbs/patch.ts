/** The four kinds of patch. Follows apiserver pkg/endpoints/handlers/patch.go. */
import { parseJsonWithinDepth } from '../../../lib/depth.ts';
import { appliedConfigErrors } from '../../../api/apply-validation.ts';
import { decode } from '../../../api/decode.ts';
import { jsonKind } from '../../../lib/go/json.ts';
import { applyManaged } from '../../../api/managed-fields.ts';
import type { ApiObject } from '../../../api/object.ts';
import { type Json, type JsonObject, isObject } from '../../../lib/json.ts';
import { ParseError } from '../../../lib/parse-error.ts';
import {
  PatchError,
  jsonPatch,
  maxJsonPatchOperations,
  mergePatch,
  strategicMerge,
} from '../../../api/patch/index.ts';
import {
  type Status,
  StatusError,
  badRequest,
  invalidObject,
  requestEntityTooLarge,
  notFound,
  unsupportedMediaType,
} from '../../../api/status.ts';
import { invalid, required } from '../../../api/field.ts';
import { goJsonError } from '../../../lib/go/json-syntax.ts';
import { goPlain } from '../../../lib/go/text.ts';
import type { ApiResponse } from '../../client/wire.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { beforeUpdate } from '../before-update.ts';
import { type RequestContext, jsonResponse, header, param } from '../request-context.ts';
import { FieldHistory, withHistory } from '../field-history.ts';
import { asServed, present } from '../present.ts';
import { type DecodeSource, checkType, decodeObject } from '../read-body.ts';
import type { Resource } from '../resource.ts';
import type { StoredEntry } from '../stored.ts';
import { type WriteOptions, writeOptions } from '../write-options.ts';
import { createObject } from '../creation.ts';
import { managedWrite, readEntry } from '../storage.ts';
import { type UpdateResult, updateObject } from '../updating.ts';
import { parseYaml } from '../yaml.ts';
import { withoutStrayNamespace, checkName, checkNamespace } from './name-checks.ts';
import { noteUnknownFields } from '../disabled-fields.ts';

const jsonType = 'application/json-patch+json';
const mergeType = 'application/merge-patch+json';
const strategicType = 'application/strategic-merge-patch+json';
const applyType = 'application/apply-patch+yaml';
const types = [jsonType, mergeType, strategicType, applyType];
/** Custom resources have no merge strategies for their lists, so no strategic merge patch. */
const customTypes = [jsonType, mergeType, applyType];

export function* patch(context: RequestContext): Coroutine<ApiResponse> {
  const type = header(context, 'content-type').split(';')[0]?.trim() ?? '';
  const resource = context.route.resource as Resource;
  const taken = resource.kind.custom === undefined ? types : customTypes;
  if (!taken.includes(type)) throw new StatusError(unsupportedMediaType(taken));
  const options = writeOptions(context, 'PatchOptions');
  checkOptions(context, type);
  const { body: raw } = context.request;
  const body = typeof raw === 'string' ? parsePatch(raw, type) : (raw ?? null);
  if (type === applyType) return yield* apply(context, resource, body, options);
  const { namespace, name, subresource } = context.route;
  const entry = yield* updateObject(context, {
    resource: resource.store,
    key: resource.key(namespace, name),
    name,
    subresource,
    options,
    change: (current) => change(context, resource, current, type, body, options),
  });
  return jsonResponse(context, 200, present(context, resource, entry));
}

/** Parses a body that kubectl could not parse and sent as text. Only an apply patch may be YAML. */
function parsePatch(text: string, type: string): Json {
  if (type === applyType || !/^\s*\{/.test(text)) {
    return parseYaml(text, (problem) => `error decoding YAML: ${problem}`);
  }
  try {
    return parseJsonWithinDepth(text);
  } catch {
    const problem = goJsonError(text);
    const message = type === strategicType ? problem : `error decoding patch: ${problem}`;
    throw new StatusError(badRequest(message));
  }
}

/** Only apply may use `force`, and apply requires a `fieldManager`. */
function checkOptions(context: RequestContext, type: string): void {
  const isApply = type === applyType;
  const errors = [
    ...(isApply && param(context, 'fieldManager') === ''
      ? [required('fieldManager', 'is required for apply patch')]
      : []),
    ...(!isApply && context.request.query?.['force'] !== undefined
      ? [
          {
            type: 'FieldValueForbidden',
            field: 'force',
            message: 'Forbidden: may not be specified for non-apply patch',
          } as const,
        ]
      : []),
  ];
  if (errors.length === 0) return;
  throw new StatusError(invalidObject({ group: 'meta.k8s.io', kind: 'PatchOptions' }, '', errors));
}

function* change(
  context: RequestContext,
  resource: Resource,
  current: StoredEntry,
  type: string,
  body: Json,
  options: WriteOptions,
): Coroutine<UpdateResult> {
  const served = asServed(resource, current.object);
  const object = mentionsManagedFields(type, body) ? withHistory(served, current.history) : served;
  const patched = applyPatch(resource, object as unknown as JsonObject, type, body);
  if (patched === (object as unknown)) return { object: current.object };
  if (!isObject(patched)) {
    throw new StatusError(badRequest('error decoding patch: the patched value is no object'));
  }
  const typed = checkType(resource, patched);
  const reading = decodeSourceOf(type, patched, body);
  const decoded = decodeObject(context, resource, typed, options, current.object, reading);
  const wanted = withoutStrayNamespace(context, resource, decoded);
  checkNamespace(context, resource, wanted);
  checkName(wanted, context.route.name);
  return yield* beforeUpdate(context, resource.store, wanted, current, options);
}

/** Decoding errors of a patched object quote the patch or its result. */
function decodeSourceOf(type: string, patched: JsonObject, body: Json): DecodeSource {
  const isMap = type === strategicType;
  const refuse = (_resource: Resource, reason: string) => {
    const shown = isMap ? goPlain(body) : JSON.stringify(patched);
    return invalidObject({ group: '', kind: '' }, '', [invalid('patch', shown, reason)]);
  };
  return { source: isMap ? 'map' : 'json', toStatus: refuse };
}

function mentionsManagedFields(type: string, body: Json): boolean {
  if (type === jsonType) return JSON.stringify(body).includes('managedFields');
  const metadata = isObject(body) ? body['metadata'] : undefined;
  return isObject(metadata) && metadata['managedFields'] !== undefined;
}

function applyPatch(resource: Resource, object: JsonObject, type: string, body: Json): Json {
  try {
    if (type === jsonType) {
      checkOperations(body);
      return jsonPatch(object, body);
    }
    if (!isObject(body)) {
      throw new StatusError(
        badRequest(
          (type === mergeType ? 'error decoding patch: ' : '') +
            `json: cannot unmarshal ${jsonKind(body)} into Go value of type map[string]interface {}`,
        ),
      );
    }
    return type === mergeType
      ? mergePatch(object, body)
      : strategicMerge(resource.kind.schema, object, body);
  } catch (problem) {
    if (problem instanceof PatchError) throw new StatusError(patchStatus(problem));
    if (problem instanceof ParseError) throw new StatusError(badRequest(problem.message));
    throw problem;
  }
}

function checkOperations(body: Json): void {
  if (!Array.isArray(body))
    throw new StatusError(
      badRequest(
        `error decoding patch: json: cannot unmarshal ${jsonKind(body)} into Go value of type []handlers.jsonPatchOp`,
      ),
    );
  if (body.length <= maxJsonPatchOperations) return;
  throw new StatusError(
    requestEntityTooLarge(
      'The allowed maximum operations in a JSON patch is ' +
        `${maxJsonPatchOperations}, got ${body.length}`,
    ),
  );
}

function patchStatus({ code, message }: PatchError): Status {
  if (code === 400) return badRequest(message);
  if (code === 500) return plainFailure(message);
  return {
    kind: 'Status',
    apiVersion: 'v1',
    metadata: {},
    status: 'Failure',
    reason: 'Invalid',
    code: 422,
    message: 'the server rejected our request due to an error in our request',
    details: {},
  };
}

/** The Status for an ordinary Go error, which has no reason. */
const plainFailure = (message: string): Status => ({
  kind: 'Status',
  apiVersion: 'v1',
  metadata: {},
  status: 'Failure',
  message,
  code: 500,
});

/** Names the object as apply's errors do: `default/web; apps/v1, Kind=Deployment`. */
const appliedName = ({ route }: RequestContext, resource: Resource): string =>
  `${route.namespace}/${route.name}; ${kindText(resource)}`;

const kindText = ({ kind }: Resource): string => `${kind.group}/${kind.version}, Kind=${kind.kind}`;

function typedPatchError(name: string, problems: readonly string[]): StatusError {
  const why = problems.length === 1 ? problems.join('') : ['errors:', ...problems].join('\n  ');
  return new StatusError(plainFailure(`failed to create typed patch object (${name}): ${why}`));
}

/** Server-side apply. Creates the object if it does not exist. */
function* apply(
  context: RequestContext,
  resource: Resource,
  body: Json,
  options: WriteOptions,
): Coroutine<ApiResponse> {
  const { namespace, name, subresource } = context.route;
  if (!isObject(body)) throw new StatusError(badRequest('error decoding YAML: not an object'));
  const config = configOf(context, resource, body);
  const key = resource.key(namespace, name);
  const write = {
    ...managedWrite(context, resource, options, subresource),
    force: options.isForced,
  };
  const existing = resource.cache.get(key) ?? (yield* readEntry(context, key));
  if (existing === undefined) {
    if (subresource !== '') throw new StatusError(notFound(resource.kind, name));
    const applied = applyManaged(undefined, config, write) as unknown as ApiObject;
    const entry = yield* createApplied(context, resource, applied, options);
    return jsonResponse(context, 201, present(context, resource, entry));
  }
  const entry = yield* updateObject(context, {
    resource: resource.store,
    key,
    name,
    subresource,
    options,
    change: function* (current) {
      const served = asServed(resource, current.object);
      const live = withHistory(served, current.history) as unknown as JsonObject;
      const next = applyManaged(live, config, write);
      if (next === live) return { object: current.object };
      const decoded = decodeObject(context, resource, next, { ...options, validation: 'Ignore' });
      const { object } = yield* beforeUpdate(context, resource.store, decoded, current, options);
      return { object, tracked: FieldHistory.of(decoded.metadata.managedFields ?? []) };
    },
  });
  return jsonResponse(context, 200, present(context, resource, entry));
}

/**
 * An applied object must state its kind and version (versioncheck.go in apimachinery's
 * managedfields).
 */
function checkApplied({ kind, apiVersion }: Resource, body: JsonObject): void {
  const [given = '', of = ''] = [body['apiVersion'], body['kind']] as (string | undefined)[];
  if (given === apiVersion && of === kind.kind) return;
  const groupVersion = given.includes('/') ? given : `/${given}`;
  throw new StatusError(badRequest(`invalid object type: ${groupVersion}, Kind=${of}`));
}

/** Returns the applied configuration, checked for kind and name and without unknown fields. */
function configOf(context: RequestContext, resource: Resource, body: JsonObject): JsonObject {
  checkApplied(resource, body);
  const {
    kind: { custom },
    schema,
  } = resource;
  const subject = appliedName(context, resource);
  const errors = appliedConfigErrors(schema, body, custom !== undefined);
  if (errors.length > 0) {
    noteUnknownFields(context, decode(schema, body, 'Ignore'));
    throw typedPatchError(subject, errors);
  }
  const { object, problems, fatal } =
    custom === undefined ? decode(schema, body, 'Strict', 'map') : custom.decode(body, 'Strict');
  if (fatal !== undefined) {
    const cause = fatal.startsWith('illegal base64') ? `error decoding from json: ${fatal}` : fatal;
    const why = `unable to convert unstructured object to ${kindText(resource)}: ${cause}`;
    throw new StatusError(
      plainFailure(`failed to convert new object (${subject}) to proper version: ${why}`),
    );
  }
  if (problems.length > 0) {
    const fields = problems.map((problem) => /"(.*)"/.exec(problem)?.[1] ?? '');
    throw typedPatchError(
      subject,
      fields.map((field) => `.${field}: field not declared in schema`),
    );
  }
  const metadata = (body['metadata'] ?? {}) as JsonObject;
  const { name, namespace } = context.route;
  const named = { metadata: { ...metadata, name: metadata['name'] || name } };
  checkName(named as unknown as ApiObject, name);
  checkNamespace(context, resource, named as unknown as ApiObject);
  const place = resource.kind.namespaced ? { name, namespace } : { name };
  // Apply only what the client wrote, not the zero values that decoding adds.
  return { ...prune(body, object), metadata: { ...metadata, ...place } };
}

/**
 * Returns the sent object without the fields that decoding dropped, and with canonical quantities.
 */
function prune(sent: JsonObject, decoded: JsonObject): JsonObject {
  const kept: Record<string, Json> = {};
  for (const key in sent) {
    const before = sent[key];
    const after = decoded[key];
    if (before === undefined) continue;
    if (after === undefined) {
      if (isEmpty(before)) kept[key] = before;
    } else kept[key] = pruned(before, after);
  }
  return kept;
}

function pruned(before: Json, after: Json): Json {
  if (isObject(before) && isObject(after)) return prune(before, after);
  if (!Array.isArray(before) || !Array.isArray(after)) return after;
  return (before as readonly Json[]).map((item, index) => pruned(item, after[index] as Json));
}

/** Decoding drops empty values, but an applied empty value still claims its field. */
const isEmpty = (value: Json): boolean =>
  value === '' ||
  value === 0 ||
  value === false ||
  (typeof value === 'object' && value !== null && Object.keys(value).length === 0);

function* createApplied(
  context: RequestContext,
  resource: Resource,
  applied: ApiObject,
  options: WriteOptions,
): Coroutine<StoredEntry> {
  const entries = applied.metadata.managedFields ?? [];
  const decoded = decodeObject(context, resource, applied as unknown as JsonObject, {
    ...options,
    validation: 'Ignore',
  });
  return yield* createObject(context, resource.store, decoded, options, FieldHistory.of(entries));
}
