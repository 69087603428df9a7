/** Decodes a manifest into objects, with kubectl's error messages. */
import { type Json, type JsonObject, isList } from '../../../lib/json.ts';
import { readYaml, YamlError, type YamlOptions } from '../../../lib/yaml/index.ts';
import { cmdError } from '../errors.ts';
import { CommandError } from '../../../lib/command-error.ts';
import { compactJson } from '../../../lib/go/json.ts';
import { splitDocuments } from './documents.ts';

export interface DecodeResult {
  /** The objects before the first error. Lists are flattened into their items. */
  readonly objects: readonly JsonObject[];
  readonly error: CommandError | undefined;
}

/**
 * Decodes the documents of a text, up to the first error.
 * @param validates whether to check apiVersion and kind first, as `--validate` does.
 */
export function decodeDocuments(text: string, source: string, validates = false): DecodeResult {
  const objects: JsonObject[] = [];
  try {
    for (const document of splitDocuments(text)) {
      objects.push(...objectsIn(document, source, validates));
    }
    return { objects, error: undefined };
  } catch (problem) {
    if (problem instanceof CommandError) return { objects, error: problem };
    if (!(problem instanceof YamlError)) throw problem;
    return { objects, error: cmdError(`error parsing ${source}: ${problem.message}`) };
  }
}

function objectsIn(text: string, source: string, validates: boolean): readonly JsonObject[] {
  const { value, problem } = decodeYaml(text, { keepsDigits: true });
  if (problem !== undefined) {
    throw cmdError(`error parsing ${source}: error converting YAML to JSON: ${problem}`);
  }
  if (value === null || value === undefined) return [];
  const head = validates ? typeMetaProblem(value) : undefined;
  if (head !== undefined) {
    throw cmdError(
      `error validating ${JSON.stringify(source)}: error validating ` +
        `data: ${head}; if you choose to ignore these errors, turn validation off with --validate=false`,
    );
  }
  const shape = shapeProblem(value) ?? metadataProblem(value as JsonObject);
  if (shape !== undefined) throw cmdError(`unable to decode ${JSON.stringify(source)}: ${shape}`);
  return flattenList(value as JsonObject);
}

/** Returns the items of a `List`, recursively, or else the object itself. */
export function flattenList(object: JsonObject): readonly JsonObject[] {
  const items = object['items'];
  if (!isList(items) || !String(object['kind']).endsWith('List')) return [object];
  return (items.filter((item) => item !== null) as JsonObject[]).flatMap(flattenList);
}

function shapeProblem(value: Json): string | undefined {
  const unmarshal = (what: string) =>
    `json: cannot unmarshal ${what} into Go value of type unstructured.detector`;
  if (isList(value)) return unmarshal('array');
  if (typeof value === 'object' && value !== null) {
    const kind = value['kind'];
    const isMissing = typeof kind !== 'string' || kind === '';
    return isMissing ? `Object 'Kind' is missing in '${compactJson(value)}'` : undefined;
  }
  return unmarshal(goTypeOf(value));
}

/**
 * Checks apiVersion and kind on the client (pkg/validation/schema.go). Returns the error, if any.
 */
export function typeMetaProblem(value: Json): string | undefined {
  if (value === null || typeof value !== 'object' || isList(value)) return undefined;
  const problems = ['apiVersion', 'kind'].flatMap((key) => {
    const text = value[key];
    if (text === undefined || text === null || text === '') return [`${key} not set`];
    return typeof text === 'string' ? [] : [`${key} isn't string type`];
  });
  return problems.length > 1 ? `[${problems.join(', ')}]` : problems[0];
}

const textFields = ['name', 'generateName', 'namespace', 'uid', 'resourceVersion'];

/** Returns an error for metadata of the wrong type, such as `name: n`, which is a boolean. */
function metadataProblem({ metadata }: JsonObject): string | undefined {
  const refuse = (value: Json, field: string, type: string) =>
    `json: cannot unmarshal ${goTypeOf(value)} into Go struct field ${field} of type ${type}`;
  if (metadata === undefined || metadata === null) return undefined;
  if (typeof metadata !== 'object' || isList(metadata)) {
    return refuse(metadata, 'metadataOnlyObject.metadata', 'v1.ObjectMeta');
  }
  for (const field of Object.keys(metadata).sort()) {
    const value = metadata[field];
    if (value === null || value === undefined) continue;
    const path = `ObjectMeta.metadata.${field}`;
    if (textFields.includes(field) && typeof value !== 'string')
      return refuse(value, path, 'string');
    if (field !== 'labels' && field !== 'annotations') continue;
    if (typeof value !== 'object' || isList(value)) return refuse(value, path, 'map[string]string');
    const values = Object.keys(value)
      .sort()
      .map((key) => value[key] ?? null);
    const wrong = values.find((one) => one !== null && typeof one !== 'string');
    if (wrong !== undefined) return refuse(wrong, path, 'string');
  }
  return undefined;
}

function goTypeOf(value: Json): string {
  if (isList(value)) return 'array';
  return typeof value === 'boolean' ? 'bool' : typeof value;
}

/** Parses one YAML or JSON value, or returns go-yaml's error message. */
export function decodeYaml(
  text: string,
  reading?: YamlOptions,
): { value?: Json; problem?: string } {
  try {
    return { value: readYaml(text, reading) };
  } catch (problem) {
    if (problem instanceof YamlError) return { problem: problem.message };
    throw problem;
  }
}
