/** Applies the patch of a mutating webhook. */
import type { ApiObject } from '../../../../api/object.ts';
import { jsonPatch, maxJsonPatchOperations, PatchError } from '../../../../api/patch/index.ts';
import { internalError, StatusError } from '../../../../api/status.ts';
import { parseJsonWithinDepth } from '../../../../lib/depth.ts';
import { decodeBase64 } from '../../../../lib/formats/base64.ts';
import { goJsonError } from '../../../../lib/go/json-syntax.ts';
import { isObject, type Json } from '../../../../lib/json.ts';
import { formatNote } from '../../../../lib/notes/format.ts';
import { checkType, decodeObject, type DecodeSource } from '../../read-body.ts';
import type { WriteOptions } from '../../write-options.ts';
import type { AdmissionAttributes } from '../plugin.ts';

const lenient: WriteOptions = {
  isDryRun: false,
  manager: '',
  validation: 'Ignore',
  isForced: false,
};
const patchSource: DecodeSource = {
  source: 'json',
  toStatus: (_resource, reason) => internalError(reason),
};
const identity = ['name', 'namespace', 'uid', 'resourceVersion'] as const;

function fail(problem: string): never {
  throw new StatusError(internalError(problem));
}

function patched(object: ApiObject, text: string): Json {
  let patch: Json;
  try {
    patch = parseJsonWithinDepth(text);
  } catch {
    fail(goJsonError(text));
  }
  if (Array.isArray(patch) && (patch.length > maxJsonPatchOperations || !patch.every(isObject)))
    fail(`a JSON patch must be a list of at most ${maxJsonPatchOperations} objects`);
  try {
    return jsonPatch(object as unknown as Json, patch);
  } catch (problem) {
    if (problem instanceof PatchError) fail(problem.message);
    throw problem;
  }
}

/** Returns the patched object with its defaults. A bad patch fails the request, whatever the failurePolicy. */
export function applyWebhookPatch(
  { context, resource: { store }, previous }: AdmissionAttributes,
  object: ApiObject,
  encoded: string,
): ApiObject {
  const data = patched(object, decodeBase64(encoded) ?? '');
  if (!isObject(data)) fail('the patched value is not an object');
  const result = decodeObject(
    context,
    store,
    checkType(store, data),
    lenient,
    previous,
    patchSource,
  );
  const changed = identity.find((field) => result.metadata[field] !== object.metadata[field]);
  if (changed)
    fail(formatNote('notSimulated', { what: `A webhook's change of metadata.${changed}` }));
  return result;
}
