/**
 * Decodes a request's body into an object of the kind that its path names. Follows apiserver
 * pkg/endpoints/handlers/{create,update,rest}.go and runtime/serializer.
 */
import { copyOf } from '../../lib/copy.ts';
import { parseJsonWithinDepth } from '../../lib/depth.ts';
import { cannotHandle, decode, strictDecodingError } from '../../api/decode.ts';
import { duplicateFields } from '../../lib/go/json-duplicates.ts';
import { goJsonError } from '../../lib/go/json-syntax.ts';
import { jsonKind } from '../../lib/go/json.ts';
import { goQuote } from '../../lib/go/text.ts';
import type { ApiObject } from '../../api/object.ts';
import { type Json, type JsonObject, isObject } from '../../lib/json.ts';
import { type Status, StatusError, badRequest, unsupportedMediaType } from '../../api/status.ts';
import { parseYaml, unrecognized } from './yaml.ts';
import { type RequestContext, header } from './request-context.ts';
import type { Resource } from './resource.ts';
import type { WriteOptions } from './write-options.ts';
import { dropDisabledFields, noteUnknownFields } from './disabled-fields.ts';

const accepted = ['application/json', 'application/yaml', 'application/vnd.kubernetes.protobuf'];

/**
 * Parses the body. Throws if its media type is unsupported or its text is invalid.
 * @param repeated collects a message for each duplicate field.
 */
export function parseBody(context: RequestContext, repeated?: string[]): Json {
  const given = header(context, 'content-type');
  const type = given && (given.split(';')[0] as string).trim();
  if (type !== '' && type !== '*/*' && !accepted.includes(type)) {
    throw new StatusError(
      unsupportedMediaType([
        'application/json',
        'application/yaml',
        'application/vnd.kubernetes.protobuf',
      ]),
    );
  }
  const { body } = context.request;
  if (typeof body !== 'string') return body ?? null;
  const kind = context.route.resource?.kind.kind ?? 'Status';
  if (type !== 'application/yaml') {
    const data = parseJson(body, kind);
    repeated?.push(...duplicateFields(body));
    return data;
  }
  const keys: string[] = [];
  const data = parseYaml(body, (problem) => unrecognized(kind, problem, body), keys);
  if (keys.length > 0) repeated?.push(`yaml: unmarshal errors:\n  ${keys.join('\n  ')}`);
  return data;
}

function parseJson(text: string, kind: string): Json {
  try {
    return parseJsonWithinDepth(text);
  } catch {
    throw unreadable(kind, goJsonError(text), text);
  }
}

const unreadable = (kind: string, problem: string, text: string): StatusError =>
  new StatusError(
    badRequest(unrecognized(kind, `couldn't get version/kind; json parse error: ${problem}`, text)),
  );

/** Reads the object of a create or an update: checked against the kind, decoded and defaulted. */
export function readObject(
  context: RequestContext,
  resource: Resource,
  options: WriteOptions,
  previous?: ApiObject,
): ApiObject {
  const repeated: string[] = [];
  const data = parseBody(context, repeated);
  if (!isObject(data)) throw new StatusError(badRequest(noObject(resource)));
  const reading = repeated.length === 0 ? requestBodySource : { ...requestBodySource, repeated };
  return decodeObject(context, resource, checkType(resource, data), options, previous, reading);
}

const noObject = ({ kind, apiVersion }: Resource): string =>
  `${kind.kind} in version ${goQuote(apiVersion)} cannot be handled as a ${kind.kind}: ` +
  'json: cannot unmarshal array into Go value of type v1.' +
  kind.kind;

/** Checks the body's kind and apiVersion against the path, and fills them in if they are absent. */
export function checkType(resource: Resource, data: JsonObject): JsonObject {
  const { kind, apiVersion } = resource;
  for (const field of ['apiVersion', 'kind']) {
    const value = data[field] ?? '';
    if (typeof value === 'string') continue;
    const problem = `json: cannot unmarshal ${jsonKind(value)} into Go struct field .${field} of type string`;
    throw unreadable(kind.kind, problem, JSON.stringify(data));
  }
  const given = (data['kind'] ?? '') as string;
  const version = (data['apiVersion'] ?? '') as string;
  if (given !== kind.kind && given.toLowerCase() === kind.kind.toLowerCase()) {
    const from = 'pkg/api/legacyscheme/scheme.go:30';
    throw new StatusError(
      badRequest(
        `${given} in version ${goQuote(kind.version)} cannot be handled as a ${kind.kind}: no kind ` +
          `${goQuote(given)} is registered for version ${goQuote(version || apiVersion)} in scheme ${goQuote(from)}`,
      ),
    );
  }
  if (given !== '' && given !== kind.kind) {
    throw new StatusError(
      badRequest(
        `${given} in version ${goQuote(version || apiVersion)} ` +
          `cannot be handled as a ${kind.kind}: converting (${version || apiVersion}.${given}) to ` +
          `(${apiVersion}.${kind.kind}): unknown conversion`,
      ),
    );
  }
  if (version !== '' && version !== apiVersion) {
    throw new StatusError(
      badRequest(
        `the API version in the data (${version}) does not match ` +
          `the expected API version (${apiVersion})`,
      ),
    );
  }
  return given === kind.kind && version === apiVersion
    ? data
    : { ...data, apiVersion, kind: kind.kind };
}

/** The source of an object, and how its decoding errors are reported. */
export interface DecodeSource {
  readonly source: 'json' | 'map';
  readonly toStatus: (resource: Resource, reason: string) => Status;
  /** The messages about duplicate fields. */
  readonly repeated?: readonly string[];
}

const requestBodySource: DecodeSource = {
  source: 'json',
  toStatus: ({ kind }, reason) => badRequest(cannotHandle(kind.kind, kind.version, reason)),
};

/**
 * Checks types and unknown fields, applies the kind's defaults, and converts to the stored version.
 * Fields shared with `previous` were decoded earlier and are skipped.
 */
export function decodeObject(
  context: RequestContext,
  resource: Resource,
  data: JsonObject,
  options: WriteOptions,
  previous?: ApiObject,
  reading: DecodeSource = requestBodySource,
): ApiObject {
  const { kind } = resource;
  const isWhole = previous === undefined || resource.isAlias || kind.custom !== undefined;
  const fresh = isWhole ? data : withoutShared(data, previous);
  const decoded =
    kind.custom === undefined
      ? decode(resource.schema, fresh, options.validation, reading.source)
      : kind.custom.decode(fresh, options.validation);
  const { fatal } = decoded;
  noteUnknownFields(context, decoded);
  const repeated = options.validation === 'Ignore' ? [] : (reading.repeated ?? []);
  const problems = [...repeated, ...decoded.problems];
  const object = fresh === data ? decoded.object : withShared(decoded.object, data, fresh);
  if (fatal !== undefined) throw new StatusError(reading.toStatus(resource, fatal));
  if (problems.length > 0 && options.validation === 'Strict') {
    throw new StatusError(reading.toStatus(resource, strictDecodingError(problems)));
  }
  context.warnings.push(...problems);
  const typed = object as unknown as ApiObject;
  const complete =
    typed.metadata === undefined ? { ...typed, metadata: {} as ApiObject['metadata'] } : typed;
  const defaulted = kind.defaults?.(complete, context.server.release) ?? complete;
  const enabled = dropDisabledFields(context, defaulted, decoded, previous);
  if (kind.storedAs === undefined) return enabled;
  const stored = kind.storedAs.toStored(enabled);
  return resource.store.kind.defaults?.(stored, context.server.release) ?? stored;
}

/** Drops the top-level fields that are identical (by reference) to the previous object's. */
function withoutShared(data: JsonObject, previous: ApiObject): JsonObject {
  const before = previous as unknown as JsonObject;
  const fresh: Record<string, Json> = {};
  let isAnyShared = false;
  for (const key in data) {
    const value = data[key] as Json;
    if (typeof value === 'object' && value === before[key]) isAnyShared = true;
    else fresh[key] = value;
  }
  // An assignment cannot copy a field of this name.
  return isAnyShared && !Object.hasOwn(data, '__proto__') ? fresh : data;
}

function withShared(decoded: JsonObject, data: JsonObject, fresh: JsonObject): JsonObject {
  const whole = copyOf(decoded) as Record<string, Json>;
  for (const key in data) if (fresh[key] === undefined) whole[key] = data[key] as Json;
  return whole;
}
