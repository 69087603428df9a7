/**
 * Reads the objects of a resource file, with go-yaml v3's rules (`yes` is a string), and flattens
 * lists. Follows kustomize api/resource/factory.go and kyaml/kio/byteio_reader.go.
 */
import { type Json, type JsonObject, isList } from '../../../lib/json.ts';
import { type Scalar, readYaml, scalarOf, YamlError } from '../../../lib/yaml/index.ts';
import { cmdError } from '../errors.ts';

/** The error prefix for invalid YAML. Such a path is not retried as a directory. */
export const malformedYaml = 'MalformedYAMLError';

/** Parses all objects of a text. Throws at the first invalid one. */
export function readObjects(text: string): readonly JsonObject[] {
  return text.split(/^---(?=\s|$).*\n?/m).flatMap((part) => {
    const value = readYaml12(part);
    if (value === null) return [];
    if (typeof value !== 'object' || isList(value)) {
      throw cmdError('missing Resource metadata');
    }
    return Object.keys(value).length === 0 ? [] : flattenAndValidate(value);
  });
}

/** Parses YAML 1.2, where only `true` and `false` are booleans. Throws if it is invalid. */
export function readYaml12(text: string): Json {
  try {
    return readYaml(text, { scalarOf: resolveYaml12Scalar });
  } catch (problem) {
    if (!(problem instanceof YamlError)) throw problem;
    throw cmdError(`${malformedYaml}: ${problem.message}`);
  }
}

/** Resolves a plain scalar by the rules of YAML 1.2. */
export function resolveYaml12Scalar(text: string): Scalar {
  const scalar = scalarOf(text);
  const isOlder = scalar.type === 'bool' && !/^(?:true|false)$/i.test(text);
  return isOlder ? { type: 'str', value: text } : scalar;
}

function flattenAndValidate(object: JsonObject): readonly JsonObject[] {
  const { kind, apiVersion = '', items } = object;
  const metadata = (object['metadata'] ?? {}) as Readonly<Record<string, Json | undefined>>;
  const goName =
    `{{${String(apiVersion)} ${String(kind ?? '')}} {{${String(metadata['name'] ?? '')} ` +
    `${String(metadata['namespace'] ?? '')}} map[] map[]}}`;
  if (typeof kind !== 'string' || kind === '') throw cmdError(`missing kind in object ${goName}`);
  if (kind.endsWith('List')) {
    if (items === undefined) return [object];
    return isList(items) ? items.flatMap((item) => flattenAndValidate(item as JsonObject)) : [];
  }
  if (!metadata['name']) throw cmdError(`missing metadata.name in object ${goName}`);
  return [object];
}
