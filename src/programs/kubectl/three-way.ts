/**
 * Client-side apply: the last-applied annotation and the three-way patch. Follows kubectl
 * pkg/util/apply.go and pkg/cmd/apply/patcher.go.
 */
import { checkDepth } from '../../lib/depth.ts';
import { lastAppliedKey, withLastApplied } from '../../api/last-applied.ts';
import { type Json, type JsonObject, isList } from '../../lib/json.ts';
import {
  createThreeWayMergePatch,
  createTwoWayPatch,
  strategicDiff,
  createMergePatch,
  mergePatch,
  strategicMerge,
} from '../../api/patch/index.ts';
import { hasDefinition } from '../../api/schema.ts';
import { sleep } from '../../host/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import type { Context } from './context.ts';
import { type Resource, resourcePath, resourceAndKind } from './discovery.ts';
import { ServerError, bareMessage, cmdError, isConflict, isNotFound } from './errors.ts';
import { compactJson } from '../../lib/go/json.ts';
import { type Info, metadataOf } from './targets.ts';

export { lastAppliedKey, withLastApplied };

/** Returns the last applied configuration, or an empty object if there is none. */
export function lastApplied(object: JsonObject): JsonObject {
  const text = metadataOf(object).annotations?.[lastAppliedKey];
  return text === undefined ? {} : (checkDepth(JSON.parse(text)) as JsonObject);
}

/** Returns the schema name of a built-in kind, or undefined for other kinds. */
export function definitionOf({ group, version, kind }: Resource): string | undefined {
  const name = `${group === '' ? 'core' : group.split('.')[0]}.${version}.${kind}`;
  return hasDefinition(name) ? name : undefined;
}

/** The patch that `apply` sends. */
export function patchToApply(
  resource: Resource,
  current: JsonObject,
  modified: JsonObject,
): JsonObject {
  const definition = definitionOf(resource);
  const original = lastApplied(current);
  return definition === undefined
    ? createThreeWayMergePatch(original, modified, current)
    : strategicDiff(definition, original, modified, current);
}

/** Applies the result of `patchToApply` without the API server. */
export function patchLocally(
  resource: Resource,
  current: JsonObject,
  patch: JsonObject,
): JsonObject {
  const definition = definitionOf(resource);
  return definition === undefined
    ? (mergePatch(current, patch) as JsonObject)
    : strategicMerge(definition, current, patch);
}

/** The patch between two states of one object (set, edit, taint, cordon). */
export function patchBetween(
  resource: Resource,
  before: JsonObject,
  after: JsonObject,
): JsonObject {
  const definition = definitionOf(resource);
  return definition === undefined
    ? createMergePatch(before, after)
    : createTwoWayPatch(definition, before, after);
}

/** The media type of the patches above. */
export const patchType = (resource: Resource): string =>
  definitionOf(resource) === undefined
    ? 'application/merge-patch+json'
    : 'application/strategic-merge-patch+json';

/** The object without fields that are null. */
export function withoutNulls(object: JsonObject): JsonObject {
  const clean: Record<string, Json> = {};
  for (const [key, value] of Object.entries(object)) {
    if (value !== null && value !== undefined) clean[key] = cleaned(value);
  }
  return clean;
}

function cleaned(value: Json): Json {
  if (isList(value)) return value.map(cleaned);
  return value !== null && typeof value === 'object' ? withoutNulls(value) : value;
}

export interface ApplyOptions {
  readonly query: Readonly<Record<string, string | undefined>>;
  readonly current: JsonObject;
  readonly modified: JsonObject;
  /** `--force`: deletes and recreates an object that cannot be patched. */
  readonly force: boolean;
  /** The body of that DELETE request. */
  readonly deletion: JsonObject;
  /** How long to wait until the object is gone. */
  readonly timeoutMs: number;
}

const maxRetries = 5;
const retryMs = 1000;

/** Sends the patch. After a conflict, recomputes it from the latest version and retries. */
export function* applyPatch(
  context: Context,
  info: Info,
  patch: JsonObject,
  options: ApplyOptions,
): Coroutine<JsonObject> {
  const path = resourcePath(info.resource, info.namespace, info.name);
  for (let body = patch, attempt = 1; ; attempt += 1) {
    try {
      return yield* context.request({
        method: 'PATCH',
        path,
        body,
        query: options.query,
        contentType: patchType(info.resource),
      });
    } catch (error) {
      if (!(error instanceof ServerError)) throw error;
      if (!isConflict(error) || attempt > maxRetries) {
        const isStuck = isConflict(error) || error.status.reason === 'Invalid';
        if (isStuck && options.force) return yield* replaceByForce(context, info, options);
        throw patchError(error, info, body);
      }
      if (attempt > 1) yield* sleep(retryMs);
      const current = yield* context.get(info.resource, info.namespace, info.name);
      body = patchToApply(info.resource, current, options.modified);
    }
  }
}

function patchError(error: ServerError, info: Info, patch: JsonObject): ServerError {
  if (error.status.reason === 'Invalid' && error.status.details !== undefined) return error;
  const why = `error when patching ${JSON.stringify(info.source)}: ${bareMessage(error)}`;
  return new ServerError({
    ...error.status,
    message: patchErrorHead(info, compactJson(patch)) + why,
  });
}

const patchErrorHead = ({ resource, namespace, name, source }: Info, patch: string): string =>
  `error when applying patch:\n${patch}\nto:\n${resourceAndKind(resource)}\n` +
  `Name: ${JSON.stringify(name)}, Namespace: ${JSON.stringify(namespace)}\n` +
  `for: ${JSON.stringify(source)}: `;

/** Polls every second until an object is gone. Returns false if `timeoutMs` passes first. */
export function* pollUntilGone(
  context: Context,
  info: Info,
  timeoutMs: number,
): Coroutine<boolean> {
  for (let leftMs = timeoutMs; ; leftMs -= 1000) {
    try {
      yield* context.get(info.resource, info.namespace, info.name);
    } catch (error) {
      if (isNotFound(error)) return true;
      throw error;
    }
    if (leftMs > 0) yield* sleep(Math.min(leftMs, 1000));
    if (leftMs <= 1000) return false;
  }
}

/** Deletes the object and creates it again. If the new one is rejected, restores the old one. */
function* replaceByForce(context: Context, info: Info, options: ApplyOptions) {
  const path = resourcePath(info.resource, info.namespace, info.name);
  yield* context.request({ method: 'DELETE', path, body: options.deletion });
  // As in the real kubectl, the default timeout of 0 does not wait: a running Pod is only deleted.
  if (!(yield* pollUntilGone(context, info, options.timeoutMs))) {
    throw cmdError(
      `${patchErrorHead(info, `${compactJson(options.modified)}\n`)}context deadline exceeded`,
    );
  }
  try {
    return yield* context.create(info, withoutNulls(options.modified), options.query);
  } catch (error) {
    if (error instanceof ServerError) yield* context.create(info, options.current, options.query);
    throw error;
  }
}
