/** Reads YAML into a Go struct, with the conversions and errors of sigs.k8s.io/yaml. */
import { bytesOf } from '../../../kernel/bytes.ts';
import { decodeUnicode } from '../../../lib/text/unicode.ts';
import { jsonKind } from '../../../lib/go/json.ts';
import { type Json, type JsonObject, isList, isObject } from '../../../lib/json.ts';
import { YamlError, readYaml } from '../../../lib/yaml/index.ts';
import { ChartError } from './chart.ts';

/** A Go type. `strings` is a `map[string]string`, and `map` a `map[string]interface {}`. */
export type Shape = 'string' | 'bool' | 'any' | 'strings' | 'map' | ListShape | StructShape;

interface ListShape {
  readonly type: string;
  readonly items: Shape;
}

export interface StructShape {
  readonly type: string;
  readonly fields: Readonly<Record<string, Shape>>;
}

const typeNames = {
  string: 'string',
  bool: 'bool',
  any: 'interface {}',
  strings: 'map[string]string',
  map: 'map[string]interface {}',
};

/** Decodes UTF-16 with a byte order mark, as go-yaml does. Other text is returned as it is. */
function fromUtf16(text: string): string {
  if (!/^(\udcff\udcfe|\udcfe\udcff)/.test(text)) return text;
  const bytes = bytesOf(text);
  if (bytes.length % 2 === 1) throw new YamlError('yaml: incomplete UTF-16 character');
  return decodeUnicode(bytes);
}

/** Returns the text, or throws go-yaml's error for its first invalid byte. */
function checkUtf8(text: string): string {
  const at = text.search(/[\udc80-\udcff]/u);
  if (at < 0) return text;
  const [first = 0, ...rest] = bytesOf(text.slice(at, at + 4));
  const trailing = first < 0xe0 ? 1 : first < 0xf0 ? 2 : 3;
  const problems: readonly (readonly [boolean, string])[] = [
    [first < 0xc0 || first > 0xf7, 'invalid leading UTF-8 octet'],
    [rest.length < trailing, 'incomplete UTF-8 octet sequence'],
    [
      rest.slice(0, trailing).some((byte) => byte < 0x80 || byte > 0xbf),
      'invalid trailing UTF-8 octet',
    ],
    [first <= 0xe0 || first === 0xf0, 'invalid length of a UTF-8 sequence'],
  ];
  throw new YamlError(
    `yaml: ${problems.find(([applies]) => applies)?.[1] ?? 'invalid Unicode character'}`,
  );
}

/** Parses the first document. Returns null if it is empty. Throws a ChartError. */
export function unmarshalYaml(text: string, shape: Shape): Json {
  try {
    const root = typeof shape === 'string' ? '' : (shape.type.split('.').at(-1) ?? '');
    return decode(readYaml(checkUtf8(fromUtf16(text))), shape, { struct: root, path: [] });
  } catch (error) {
    if (!(error instanceof YamlError)) throw error;
    throw new ChartError(`error converting YAML to JSON: ${error.message}`);
  }
}

interface Position {
  /** The name of the innermost struct. */
  readonly struct: string;
  readonly path: readonly string[];
}

function decode(value: Json, shape: Shape, position: Position): Json {
  if (value === null || shape === 'any') return value;
  if (shape === 'string' && typeof value !== 'object') return String(value);
  if (shape === 'bool' && typeof value === 'boolean') return value;
  if (shape === 'map' && isObject(value)) return value;
  if (shape === 'strings' && isObject(value)) {
    const text = (item: Json | undefined) => decode(item ?? '', 'string', position);
    return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, text(item)]));
  }
  if (typeof shape === 'object') {
    if ('items' in shape && isList(value))
      return value.map((item) => decode(item, shape.items, position));
    if ('fields' in shape && isObject(value)) return decodeStruct(value, shape, position.path);
  }
  const { struct, path } = position;
  const target = path.length === 0 ? 'value' : `struct field ${struct}.${path.join('.')}`;
  const type = typeof shape === 'string' ? typeNames[shape] : shape.type;
  throw new ChartError(
    'error unmarshaling JSON: while decoding JSON: json: ' +
      `cannot unmarshal ${jsonKind(value)} into Go ${target} of type ${type}`,
  );
}

/** Keeps the known fields, in the struct's order. Go ignores the letter case of their names. */
function decodeStruct(value: JsonObject, shape: StructShape, path: readonly string[]): JsonObject {
  const struct = shape.type.startsWith('struct') ? '' : (shape.type.split('.').at(-1) ?? '');
  const decoded: Record<string, Json> = {};
  for (const [name, field] of Object.entries(shape.fields)) {
    const key = Object.hasOwn(value, name)
      ? name
      : Object.keys(value).find((each) => each.toLowerCase() === name.toLowerCase());
    const item = key === undefined ? null : (value[key] ?? null);
    if (item !== null) decoded[name] = decode(item, field, { struct, path: [...path, name] });
  }
  return decoded;
}
