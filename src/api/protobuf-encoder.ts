/**
 * Encodes an object as the API server stores it: the magic `k8s\0`, then runtime.Unknown around the
 * object's protobuf. Follows apimachinery pkg/runtime/serializer/protobuf. The field numbers are
 * those of the structs' tags (tools/schema/protobuf.mjs).
 */
import { bytesOf, concatBytes } from '../kernel/bytes.ts';
import { parseTime } from '../kernel/calendar.ts';
import { bytesOfBase64 } from '../lib/formats/base64.ts';
import { type Json, type JsonObject, isObject } from '../lib/json.ts';
import messages from './schema/protobuf-fields.json' with { type: 'json' };

type Bytes = Uint8Array;

function varint(value: number): number[] {
  const bytes: number[] = [];
  let rest = BigInt.asUintN(64, BigInt(Math.trunc(value)));
  for (; rest > 127n; rest >>= 7n) bytes.push(Number(rest & 127n) | 128);
  return [...bytes, Number(rest)];
}

const numberField = (number: number, value: number): Bytes =>
  Uint8Array.from([...varint(number * 8), ...varint(value)]);

function bytesField(number: number, ...parts: readonly Bytes[]): Bytes {
  const content = concatBytes(parts);
  const head = Uint8Array.from([...varint(number * 8 + 2), ...varint(content.length)]);
  return concatBytes([head, content]);
}

const textField = (number: number, text: string): Bytes => bytesField(number, bytesOf(text));

interface Field {
  readonly number: number;
  /** `*` pointer, `[` list, `{` map, `~` inline, `w` a list in a message of its own. */
  readonly flags: string;
  readonly name: string;
  /** s, i, b, y (bytes), or a message's name. */
  readonly type: string;
}

const parsedMessages = new Map<string, readonly Field[]>();

function fieldsOf(message: string): readonly Field[] {
  const known = parsedMessages.get(message);
  if (known !== undefined) return known;
  const fields = ((messages as Readonly<Record<string, string>>)[message] ?? '')
    .split(';')
    .filter(Boolean)
    .map((text) => text.split(' '))
    .map(([number, flags = '', name = '', type = '']) => ({
      number: Number(number),
      flags,
      name,
      type,
    }))
    .sort((a, b) => a.number - b.number);
  parsedMessages.set(message, fields);
  return fields;
}

/** Encodes one value. Undefined stands for the zero value. */
function encodeValue(number: number, type: string, value: Json | undefined): Bytes {
  const text = typeof value === 'string' ? value : '';
  switch (type) {
    case 's':
      return textField(number, text);
    case 'i':
    case 'b':
      return numberField(number, Number(value ?? 0));
    case 'y':
      return bytesField(number, bytesOfBase64(text) ?? new Uint8Array());
    case 'Time':
    case 'MicroTime': {
      const ms = parseTime(text);
      if (ms === undefined) return bytesField(number);
      const nanos = Number(/\.\d+/.exec(text)?.[0] ?? 0) * 1e9;
      return bytesField(
        number,
        numberField(1, Math.floor(ms / 1000)),
        numberField(2, Math.round(nanos)),
      );
    }
    case 'Quantity':
      return bytesField(number, textField(1, String(value ?? 0)));
    case 'IntOrString':
      return bytesField(
        number,
        numberField(1, Number(text !== '')),
        numberField(2, typeof value === 'number' ? value : 0),
        textField(3, text),
      );
    case 'RawExtension':
    case 'meta/v1.FieldsV1':
      return bytesField(number, textField(1, JSON.stringify(value ?? {})));
    default:
      return bytesField(number, ...encodeMessage(type, isObject(value) ? value : {}));
  }
}

function encodeField({ number, flags, name, type }: Field, object: JsonObject): Bytes[] {
  const value = flags.includes('~') ? object : (object[name] ?? undefined);
  const items = (at: number, list: Json | undefined) =>
    Array.isArray(list) ? list.map((item: Json) => encodeValue(at, type, item)) : [];
  const encode = (at: number, one: Json | undefined) =>
    flags.includes('w') ? bytesField(at, ...items(1, one)) : encodeValue(at, type, one);
  if (flags.includes('{')) {
    const map = isObject(value) ? value : {};
    return Object.keys(map)
      .sort()
      .map((key) => bytesField(number, textField(1, key), encode(2, map[key])));
  }
  if (flags.includes('[') && !flags.includes('w')) return items(number, value);
  // Go writes every field that is not a pointer, even if it has its zero value.
  return value === undefined && /[*w]/.test(flags) ? [] : [encode(number, value)];
}

const encodeMessage = (message: string, object: JsonObject): Bytes[] =>
  fieldsOf(message).flatMap((field) => encodeField(field, object));

/** Returns undefined for a kind that is stored as JSON, such as a custom resource. */
export function encodeProtobuf(object: JsonObject): Bytes | undefined {
  const [apiVersion, kind] = [String(object['apiVersion']), String(object['kind'])];
  const [, group = 'core', version = apiVersion] =
    /^(\w+)(?:(?:\.\w+)?\.k8s\.io)?\/(.*)/.exec(apiVersion) ?? [];
  const message = `${group}/${version}.${kind}`;
  if (!(message in messages)) return undefined;
  return concatBytes([
    bytesOf('k8s\0'),
    bytesField(1, textField(1, apiVersion), textField(2, kind)),
    bytesField(2, ...encodeMessage(message, object)),
    textField(3, ''),
    textField(4, ''),
  ]);
}
