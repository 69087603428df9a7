/**
 * Finds, reads and writes the kuberc file, which has a user's aliases and default flags. Follows
 * kubectl pkg/kuberc/marshal.go and pkg/config.
 *
 * Simplified (kuberc): Aliases and defaults work. A policy for credential plugins is only stored,
 * because those plugins are not simulated.
 */
import { type Process, normalizePath } from '../../../host/index.ts';
import { type Json, type JsonObject, isList, isObject } from '../../../lib/json.ts';
import { YamlError, readYaml } from '../../../lib/yaml/index.ts';
import { yamlText } from '../../../lib/yaml/print.ts';
import { cmdError } from '../errors.ts';
import { homeOf } from '../kubeconfig.ts';
import { splitDocuments } from '../manifest/documents.ts';
import { differencesOf } from '../release.ts';

export type OptionDefault = { readonly name: string; readonly default: string };

export type CommandDefaults = {
  readonly command: string;
  readonly options?: readonly OptionDefault[];
};

export type Alias = CommandDefaults & {
  readonly name: string;
  readonly prependArgs?: readonly string[];
  readonly appendArgs?: readonly string[];
};

export type Preference = {
  readonly defaults?: readonly CommandDefaults[];
  readonly aliases?: readonly Alias[];
  readonly credentialPluginPolicy?: string;
  readonly credentialPluginAllowlist?: readonly JsonObject[];
};

export interface KubercFile {
  readonly path: string;
  /** Whether `--kuberc` or `KUBERC` names it. */
  readonly isExplicit: boolean;
  /** Undefined if the file does not exist. */
  readonly text: string | undefined;
}

/** Reads the file that `--kuberc`, `KUBERC` or the default names. Returns undefined for `KUBERC=off`. */
export function readKuberc(process: Process, flag: string): KubercFile | undefined {
  const variable = process.env['KUBERC'] ?? '';
  if (variable === 'off') {
    if (flag === '') return undefined;
    throw cmdError(
      'kuberc error disabling kuberc via KUBERC=off and passing kuberc flag are mutually exclusive',
    );
  }
  const named = flag || (differencesOf(process)('kubercVariable') ? variable : '');
  const path = named || `${homeOf(process)}/.kube/kuberc`;
  return {
    path,
    isExplicit: named !== '',
    text: process.files.read(normalizePath(path, process.cwd)),
  };
}

export const preferenceType = { kind: 'Preference', apiVersion: 'kubectl.config.k8s.io/v1beta1' };
const alphaVersion = 'kubectl.config.k8s.io/v1alpha1';
const alphaNames: Readonly<Record<string, string>> = { defaults: 'overrides', options: 'flags' };

// In a shape, '' is a string that defaults to empty, and '?' is one that may be absent.
const options = [{ name: '', default: '' }];
const preferenceShape = {
  defaults: [{ command: '', options }],
  aliases: [{ name: '', command: '', prependArgs: [''], appendArgs: [''], options }],
};
const policyShape = {
  credentialPluginPolicy: '?',
  credentialPluginAllowlist: [{ name: '?', command: '?' }],
};

interface Decoding {
  readonly isAlpha: boolean;
  readonly unknownFields: string[];
}

/** Keeps the fields that a shape has, under their names in v1beta1. Throws for a wrong type. */
function decodeValue(value: Json, shape: Json, path: string, decoding: Decoding): Json {
  if (isList(shape)) {
    if (!isList(value)) throw new YamlError(`${path} must be a list`);
    return value.map((item, i) => decodeValue(item, shape[0] ?? '', `${path}[${i}]`, decoding));
  }
  if (!isObject(shape)) {
    if (typeof value === 'string') return value;
    throw new YamlError(`${path} must be a string: put it in quotes`);
  }
  if (!isObject(value)) throw new YamlError(`${path} must be a mapping`);
  const prefix = path === '' ? '' : `${path}.`;
  const unknown = new Set(Object.keys(value).sort());
  const fields: Record<string, Json> = {};
  for (const [name, fieldShape = ''] of Object.entries(shape)) {
    const key = (decoding.isAlpha && alphaNames[name]) || name;
    const field = value[key] ?? (fieldShape === '' ? '' : undefined);
    unknown.delete(key);
    if (field !== undefined) fields[name] = decodeValue(field, fieldShape, prefix + key, decoding);
  }
  for (const key of unknown) decoding.unknownFields.push(prefix + key);
  return fields;
}

/** A file's preferences, its error, or both if the error is only about unknown fields. */
interface Decoded {
  readonly preference?: Preference;
  readonly error?: string;
}

function decodeDocument(text: string, shape: JsonObject): Decoded {
  const value = readYaml(text);
  const { kind, apiVersion, ...fields }: JsonObject = isObject(value) ? value : {};
  const decoding: Decoding = { isAlpha: apiVersion === alphaVersion, unknownFields: [] };
  if (
    kind !== preferenceType.kind ||
    (apiVersion !== preferenceType.apiVersion && !decoding.isAlpha)
  )
    throw new YamlError(
      `the file needs apiVersion: ${preferenceType.apiVersion} and kind: Preference`,
    );
  const preference = decodeValue(fields, shape, '', decoding) as Preference;
  const unknown = decoding.unknownFields.map((field) => `unknown field "${field}"`).join(', ');
  return unknown === ''
    ? { preference }
    : { preference, error: `strict decoding error: ${unknown}` };
}

/** Decodes the first valid document of a file. A missing or empty file has no preferences. */
export function decodeKuberc(process: Process, { path, text = '' }: KubercFile): Decoded {
  if (text.trim() === '') return { preference: {} };
  const hasPolicy = differencesOf(process)('kubercPluginPolicy');
  const shape = { ...preferenceShape, ...(hasPolicy && policyShape) };
  const documents = splitDocuments(text);
  let cause = '';
  for (;;) {
    try {
      const next = documents.next();
      if (next.done) break;
      return decodeDocument(next.value, shape);
    } catch (error) {
      if (!(error instanceof YamlError)) throw error;
      cause = error.message;
    }
  }
  return {
    error: `no valid preferences found in ${path}, use --v=5 to see details\nkubarium: ${cause}`,
  };
}

/** Writes preferences as v1beta1, and prints the file's path. */
export function writeKuberc(process: Process, { path }: KubercFile, preference: Preference): void {
  const whole = normalizePath(path, process.cwd);
  process.files.makeDirectory(whole.slice(0, whole.lastIndexOf('/')));
  const text = yamlText({ ...preferenceType, defaults: null, aliases: null, ...preference });
  const problem = process.files.write(whole, text);
  if (problem !== undefined)
    throw cmdError(`failed to write kuberc file: open ${path}: ${problem.toLowerCase()}`);
  process.print(`Updated ${path}\n`);
}
