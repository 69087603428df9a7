/** A chart's values, and the files that hold them. */
import {
  GoBytes,
  type GoMap,
  GoStruct,
  type Value,
  declaredTypeOf,
  deepCopy,
  isTrue,
  deeper,
  getKey,
  integerOf,
  isMap,
  setKey,
  sortedKeys,
} from '../../../lib/go-template/value.ts';
import { encodeBase64 } from '../../../lib/formats/base64.ts';
import type { Json, JsonObject } from '../../../lib/json.ts';
import { keepDigits } from '../../../lib/long-integers.ts';
import { ChartError, withPrefix } from '../chart/chart.ts';
import { unmarshalYaml } from '../chart/unmarshal.ts';

/**
 * Values are like JSON, but an integer from `--set` is a bigint, because templates tell it from a
 * file's number. So store and print them through `valuesToJson`.
 */
export type Values = GoMap;

export const valuesFromJson = (json: JsonObject): Values => deepCopy(json as Values);

/** Returns JSON whose keys are sorted, as Go writes them. */
export const valuesToJson = (values: Values): JsonObject => jsonOf(values) as JsonObject;

export function jsonOf(value: Value, depth = 0): Json {
  const integer = integerOf(value);
  if (integer !== undefined) return Number(integer);
  if (value instanceof GoBytes) return encodeBase64(value.text);
  if (value instanceof GoStruct) return jsonOf(value.json ?? value.fields, depth);
  if (!Array.isArray(value) && !isMap(value)) return (value ?? null) as Json;
  if (declaredTypeOf(value)?.isNil && !isTrue(value)) return null;
  const json = (Array.isArray(value) ? [] : {}) as GoMap;
  for (const key of Array.isArray(value) ? Object.keys(value) : sortedKeys(value)) {
    const item = (value as GoMap)[key];
    setKey(json, key, jsonOf(item, deeper(depth)) as Value);
    const exact = integerOf(item);
    if (exact !== undefined && !Number.isSafeInteger(Number(exact))) keepDigits(json, key, exact);
  }
  return json as Json;
}

/** Returns the value at a path such as `image.tag`. */
export const valueAt = (values: Values, path: string): Value =>
  path.split('.').reduce<Value>((at, key) => (isMap(at) ? getKey(at, key) : undefined), values);

/** Merges two sets of user values into a new one. Maps are merged, and `later` wins otherwise. */
export function mergeMaps(earlier: Values, later: Values): Values {
  const merged = { ...earlier };
  for (const [key, value] of Object.entries(later)) {
    const old = getKey(merged, key);
    setKey(merged, key, isMap(value) && isMap(old) ? mergeMaps(old, value) : value);
  }
  return merged;
}

/** Splits a stream at the lines `---`, as apimachinery's YAMLReader does. */
export function splitYamlStream(text: string): string[] {
  const documents = [''];
  for (const line of text.replace(/\n$/, '').split(/\r?\n/)) {
    const rest = line.startsWith('---') ? line.slice(3).trim() : undefined;
    if (rest !== undefined && rest !== '' && !rest.startsWith('#'))
      throw new ChartError(`invalid Yaml document separator: ${rest}`);
    if (rest !== undefined && documents.at(-1) !== '') documents.push('');
    else documents[documents.length - 1] += `${line}\n`;
  }
  return documents;
}

/** Parses a values file. Its documents are merged. Throws a ChartError. */
export const parseValuesFile = (text: string): Values =>
  withPrefix('error reading yaml document', () => splitYamlStream(text))
    .map((each) => withPrefix('cannot unmarshal yaml document', () => unmarshalYaml(each, 'map')))
    .reduce<Values>((merged, each) => mergeMaps(merged, (each ?? {}) as Values), {});
