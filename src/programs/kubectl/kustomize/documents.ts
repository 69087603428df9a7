/**
 * The objects of a resource file: YAML as go-yaml v3 reads it (`yes` is a text), lists taken
 * apart. Follows kustomize api/resource/factory.go, kyaml/kio/byteio_reader.go.
 */
import { type Json, type JsonObject, isList } from '../../../lib/json.ts';
import { type Scalar, readYaml, scalarOf, YamlError } from '../../../lib/yaml/index.ts';
import { cmdError } from '../errors.ts';

/** Said of files that are no YAML; they are not tried as directories. */
export const malformed = 'MalformedYAMLError';

/** Every object of a text. Throws what is wrong with the first bad one. */
export function readObjects(text: string): readonly JsonObject[] {
  return text.split(/^---(?=\s|$).*\n?/m).flatMap((part) => {
    const value = readScalars(part);
    if (value === null) return [];
    if (typeof value !== 'object' || isList(value)) {
      throw cmdError('missing Resource metadata');
    }
    return Object.keys(value).length === 0 ? [] : taken(value);
  });
}

/** YAML without the words that only older readers take for booleans. Throws what is wrong with it. */
export function readScalars(text: string): Json {
  try {
    return readYaml(text, { scalarOf: newerScalarOf });
  } catch (problem) {
    if (!(problem instanceof YamlError)) throw problem;
    throw cmdError(`${malformed}: ${problem.message}`);
  }
}

/** What a plain text stands for. */
export function newerScalarOf(text: string): Scalar {
  const scalar = scalarOf(text);
  const isOlder = scalar.type === 'bool' && !/^(?:true|false)$/i.test(text);
  return isOlder ? { type: 'str', value: text } : scalar;
}

function taken(object: JsonObject): readonly JsonObject[] {
  const { kind, apiVersion = '', items } = object;
  const metadata = (object['metadata'] ?? {}) as Readonly<Record<string, Json | undefined>>;
  const goName =
    `{{${String(apiVersion)} ${String(kind ?? '')}} {{${String(metadata['name'] ?? '')} ` +
    `${String(metadata['namespace'] ?? '')}} map[] map[]}}`;
  if (typeof kind !== 'string' || kind === '') throw cmdError(`missing kind in object ${goName}`);
  if (kind.endsWith('List')) {
    if (items === undefined) return [object];
    return isList(items) ? items.flatMap((item) => taken(item as JsonObject)) : [];
  }
  if (!metadata['name']) throw cmdError(`missing metadata.name in object ${goName}`);
  return [object];
}
