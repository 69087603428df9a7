/**
 * Serializes objects as JSON like apimachinery: `kind` comes first, items of a typed list have no
 * kind, and `<`, `>` and `&` are escaped. Objects are frozen and shared, so each is serialized
 * once.
 */
import { kinds } from '../../api/kinds/index.ts';
import type { Json, JsonObject } from '../../lib/json.ts';
import type { WatchEvent } from '../../k8s/client/wire.ts';

/** The `group/version` of typed objects. Custom objects are maps with sorted keys. */
const typed = new Set([
  ...kinds.map(({ group, version }) => (group === '' ? version : `${group}/${version}`)),
  'meta.k8s.io/v1',
]);
typed.delete('apiregistration.k8s.io/v1');

/** Serializes a response body, without a final line break. */
export function jsonText(body: Json): string {
  if (typeof body !== 'object' || body === null || Array.isArray(body)) return escaped(body);
  const object = body as JsonObject;
  if (!isTyped(object)) return escaped(object);
  const { items } = object;
  if (!String(object['kind']).endsWith('List') || !Array.isArray(items)) return objectText(object);
  const { kind, apiVersion, items: _, ...rest } = object;
  const isPartial = apiVersion === 'meta.k8s.io/v1';
  const texts = (items as JsonObject[]).map(isPartial ? objectText : restText);
  const fields = `${escaped(rest).slice(1, -1)},`;
  return `${headText(kind, apiVersion)}${fields === ',' ? '' : fields}"items":[${texts.join(',')}]}`;
}

/** Serializes a body with two spaces of indentation. */
export const prettyText = (body: Json): string =>
  JSON.stringify(shapeOf(body), undefined, 2).replaceAll(/[<>&\u2028\u2029]/g, escape);

/** Returns the body as data, with the order and shape of its serialized form. */
export function shapeOf(body: Json): Json {
  return typeof body === 'object' && body !== null ? (JSON.parse(jsonText(body)) as Json) : body;
}

/** Serializes a watch event as one line. */
export const eventText = ({ type, object }: WatchEvent): string =>
  `{"type":"${type}","object":${objectText(object)}}\n`;

const frames = new WeakMap<JsonObject, Map<string, Buffer>>();

/** Returns a watch event as an HTTP chunk. It is cached, since thousands may watch one object. */
export function eventFrame(event: WatchEvent): Buffer {
  const { type, object } = event;
  const known = frames.get(object)?.get(type);
  if (known !== undefined) return known;
  const text = eventText(event);
  const frame = Buffer.from(`${Buffer.byteLength(text).toString(16)}\r\n${text}\r\n`);
  frames.set(object, new Map(frames.get(object)).set(type, frame));
  return frame;
}

const isTyped = ({ kind, apiVersion }: JsonObject): boolean =>
  typeof kind === 'string' && typeof apiVersion === 'string' && typed.has(apiVersion);

const headText = (kind: unknown, apiVersion: unknown): string =>
  `{"kind":${JSON.stringify(kind)},"apiVersion":${JSON.stringify(apiVersion)},`;

function objectText(object: JsonObject): string {
  if (!isTyped(object)) return wholeText(object);
  const rest = restText(object);
  const head = headText(object['kind'], object['apiVersion']);
  return rest === '{}' ? `${head.slice(0, -1)}}` : head + rest.slice(1);
}

const rests = new WeakMap<JsonObject, string>();
const wholes = new WeakMap<JsonObject, string>();

/** Serializes an object without `kind` and `apiVersion`. */
function restText(object: JsonObject): string {
  if (!isTyped(object)) return wholeText(object);
  const known = rests.get(object);
  if (known !== undefined) return known;
  const { kind: _, apiVersion: __, metadata, ...rest } = object;
  const text = escaped(metadata === undefined ? rest : { metadata, ...rest });
  rests.set(object, text);
  return text;
}

function wholeText(object: JsonObject): string {
  const known = wholes.get(object);
  if (known !== undefined) return known;
  const text = escaped(object);
  wholes.set(object, text);
  return text;
}

const special = /[<>&\u2028\u2029]/;

function escaped(value: Json): string {
  const text = JSON.stringify(value);
  return special.test(text) ? text.replaceAll(/[<>&\u2028\u2029]/g, escape) : text;
}

const escape = (char: string): string => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`;
