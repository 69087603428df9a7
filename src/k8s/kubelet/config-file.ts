/**
 * Reads a KubeletConfiguration from /var/lib/kubelet/config.yaml and the drop-in files of
 * `--config-dir`. An unknown field only causes a warning; a value of the wrong type is an error.
 * Upstream: pkg/kubelet/kubeletconfig (configfiles.go, codec.go), cmd/kubelet/app/server.go.
 */
import { goDurationProblem, parseGoDuration } from '../../lib/go/duration.ts';
import { goQuote } from '../../lib/go/text.ts';
import { isObject, type JsonObject } from '../../lib/json.ts';
import { type ConfigField, hasWrongType, listConfigFields } from '../../lib/settings.ts';
import type { YamlError } from '../../lib/yaml/index.ts';
import type { Files, Process } from '../../host/index.ts';
import { klog } from '../client/klog.ts';
import { readYaml } from '../client/read-yaml.ts';
import { kubeletSettings } from './settings.ts';

/** The values of a configuration by path, such as `authentication.anonymous.enabled`. */
export type ConfigValues = Map<string, unknown>;

/** Returns the values in the main file, or an error message. */
export function readConfigFile(process: Process, path: string): ConfigValues | string {
  const fail = (problem: string) =>
    `failed to load kubelet config file, path: ${path}, error: ` +
    `failed to load Kubelet config file ${path}, error ${problem}`;
  const text = process.files.read(path);
  if (text === undefined) {
    const missing = `open ${path}: no such file or directory`;
    return fail(`failed to read kubelet config file ${goQuote(path)}, error: ${missing}`);
  }
  if (text === '') return fail(`kubelet config file ${goQuote(path)} was empty`);
  const fields = decode(process, text);
  if (typeof fields === 'string') return fail(`failed to decode: ${fields}`);
  const problem = typeProblem(fields);
  return problem === undefined ? valuesOf(fields) : fail(`failed to decode: ${problem}`);
}

/** Merges the `.conf` files below a directory into `values`. Returns an error message, if any. */
export function mergeDropIns(
  process: Process,
  directory: string,
  values: ConfigValues,
): string | undefined {
  const { files } = process;
  const walking = `failed to walk through kubelet dropin directory ${goQuote(directory)}`;
  if (files.stat(directory) === undefined)
    return `${walking}: lstat ${directory}: no such file or directory`;
  for (const path of dropInsBelow(files, directory.replace(/\/$/, ''))) {
    const fields = decode(process, files.read(path) ?? '');
    if (typeof fields === 'string')
      return `${walking}: failed to load kubelet dropin file, path: ${path}, error: ${fields}`;
    const problem = typeProblem(fields);
    if (problem !== undefined)
      return `failed to unmarshal merged JSON into kubelet configuration: ${problem}`;
    for (const [name, value] of valuesOf(fields)) values.set(name, value);
  }
  return undefined;
}

function dropInsBelow(files: Files, path: string): string[] {
  if (files.entry(path)?.type !== 'directory') return path.endsWith('.conf') ? [path] : [];
  return (files.list(path) ?? []).flatMap((name) => dropInsBelow(files, `${path}/${name}`));
}

/** Returns the entries of a map field such as `evictionHard`, with their values as text. */
export const entriesOf = (values: ConfigValues, field: string): [string, string][] =>
  [...values]
    .filter(([path]) => path.startsWith(`${field}.`))
    .map(([path, value]) => [path.slice(field.length + 1), String(value)]);

const valuesOf = (fields: readonly ConfigField[]): ConfigValues =>
  new Map(fields.flatMap(({ path, value, type }) => (type === undefined ? [] : [[path, value]])));

/** Returns a file's fields or an error message, and logs the unknown fields. */
function decode(process: Process, text: string): readonly ConfigField[] | string {
  let found: JsonObject;
  try {
    found = readYaml(text) as JsonObject;
  } catch (problem) {
    return `error converting YAML to JSON: ${(problem as YamlError).message}`;
  }
  const { kind, apiVersion } = isObject(found) ? found : ({} as JsonObject);
  if (typeof kind !== 'string') return `Object 'Kind' is missing in '${text}'`;
  if (typeof apiVersion !== 'string') return `Object 'apiVersion' is missing in '${text}'`;
  if (kind !== 'KubeletConfiguration' || apiVersion !== 'kubelet.config.k8s.io/v1beta1') {
    return (
      `no kind ${goQuote(kind)} is registered for version ${goQuote(apiVersion)} in scheme ` +
      '"pkg/kubelet/apis/config/scheme/scheme.go:33"'
    );
  }
  // The keys of the eviction maps have dots, so `evictionHard.memory` looks like a section.
  const fields = listConfigFields(kubeletSettings, found).map((field) =>
    /^eviction\w+\./.test(field.path) ? { ...field, type: 'text' } : field,
  );
  const unknown = fields.filter(({ type }) => type === undefined).map(({ path }) => path);
  if (unknown.length > 0) {
    const list = unknown.toSorted().map((path) => `unknown field ${goQuote(path)}`);
    const error = goQuote(`strict decoding error: ${list.join(', ')}`);
    const lenient = '"Using lenient decoding as strict decoding failed"';
    klog(process, 'I', 'codec.go:100', `${lenient} err=${error}`);
  }
  return fields;
}

/** Returns the error of Go's JSON decoder for the first value of a wrong type. */
function typeProblem(fields: readonly ConfigField[]): string | undefined {
  for (const field of fields) {
    const { path, value, type } = field;
    // These take a number as well as a string.
    if (/^logging\..*(flushFrequency|infoBufferSize)$/.test(path)) continue;
    if (hasWrongType(field)) return unmarshalError(field);
    if (type === 'duration' && parseGoDuration(value as string) === undefined)
      return goDurationProblem(value as string);
    if (type !== 'list' || !/^(clusterDNS|allowedUnsafe|enforce|tls|registerWith)/.test(path))
      continue;
    const itemType = path === 'registerWithTaints' ? 'map' : 'text';
    const wrong = (value as unknown[])
      .map((item) => ({ path, value: item, type: itemType }))
      .find(hasWrongType);
    if (wrong !== undefined) return unmarshalError(wrong);
  }
  return undefined;
}

function unmarshalError({ path: whole, value, type = '' }: ConfigField): string {
  const path = whole.replace(/^(eviction\w+|\w+Reserved|featureGates)\..*/, '$1');
  const parent = path.split('.').slice(0, -1).join('.');
  const structs: Readonly<Record<string, string>> = {
    authentication: 'KubeletAuthentication',
    'authentication.anonymous': 'KubeletAnonymousAuthentication',
    'authentication.webhook': 'KubeletWebhookAuthentication',
    'authentication.x509': 'KubeletX509Authentication',
    authorization: 'KubeletAuthorization',
    'authorization.webhook': 'KubeletWebhookAuthorization',
    memorySwap: 'MemorySwapConfiguration',
  };
  const isTaints = path === 'registerWithTaints';
  const mapType = `map[string]${path === 'featureGates' ? 'bool' : 'string'}`;
  const goTypes: Readonly<Record<string, string>> = {
    bool: 'bool',
    int: 'int32',
    float: 'float64',
    list: isTaints ? '[]v1.Taint' : '[]string',
    map: isTaints ? 'v1.Taint' : path in structs ? `v1beta1.${structs[path]}` : mapType,
  };
  let given: string = Array.isArray(value) ? 'array' : typeof value;
  if (given === 'boolean') given = 'bool';
  else if (given === 'number' && type === 'int') given += ` ${String(value)}`;
  const field = `${structs[parent] ?? 'KubeletConfiguration'}.${path}`;
  return `json: cannot unmarshal ${given} into Go struct field ${field} of type ${goTypes[type] ?? 'string'}`;
}
