/**
 * Encryption at rest (`--encryption-provider-config`): which resources are encrypted in etcd, and
 * with which key. Upstream: apiserver pkg/server/options/encryptionconfig,
 * pkg/apis/apiserver/validation.
 *
 * Simplified (Auditing and encryption; note encryptionKey): A key is known by its provider and name, so a changed secret
 * under the same name still decrypts. If a key is missing, `get` and `list` fail, but watches go on.
 */
import { StatusError, internalError } from '../../api/status.ts';
import type { Machine, Process } from '../../host/index.ts';
import { showNote, reportNotSimulated } from '../../host/notes/not-simulated.ts';
import { hasCorrection } from '../../lib/corrections.ts';
import { bytesOfBase64 } from '../../lib/formats/base64.ts';
import { readConfigFile } from '../client/config-file.ts';
import { type Shape, stringList } from '../client/config-shape.ts';
import { markLoaded } from './loaded-files.ts';
import type { Resource } from './resource.ts';
import { encryptionProviders } from './settings.ts';
import type { StoredEntry } from './stored.ts';

interface Key {
  readonly name?: string;
  readonly secret?: string;
}
type Provider = Readonly<Record<string, { readonly keys?: readonly Key[] } | null>>;
interface ResourceConfiguration {
  readonly resources?: readonly string[];
  readonly providers?: readonly Provider[];
}

/** A provider's key. Both fields are empty for `identity`. */
export interface EncryptionKey {
  /** The prefix of the values that it writes and reads. */
  readonly prefix: string;
  readonly secret: string;
}

/** Returns a resource's keys, of which the first is used for writing. Undefined if it is not configured. */
export type Encryption = (resource: string, group: string) => readonly EncryptionKey[] | undefined;

const lengths: Readonly<Record<string, readonly number[]>> = {
  aescbc: [16, 24, 32],
  aesgcm: [16, 24, 32],
  secretbox: [32],
};

const keyShape: Shape = { struct: 'Key', fields: { name: 'string', secret: 'string' } };
const withKeys = (struct: string): Shape => ({ struct, fields: { keys: { item: keyShape } } });
const providerShape: Shape = {
  struct: 'ProviderConfiguration',
  fields: {
    aescbc: withKeys('AESConfiguration'),
    aesgcm: withKeys('AESConfiguration'),
    secretbox: withKeys('SecretboxConfiguration'),
  },
};
const resourceShape: Shape = {
  struct: 'ResourceConfiguration',
  fields: { resources: stringList, providers: { item: providerShape } },
};
const shape: Shape = {
  struct: 'EncryptionConfiguration',
  fields: { resources: { item: resourceShape } },
};

/** Reads an EncryptionConfiguration. Returns an error message if it is invalid. */
export function readEncryption(process: Process, path: string): Encryption | string {
  const undecodable = `error while parsing file: error decoding encryption provider configuration file "${path}"`;
  const file = readConfigFile(process.files.read(path) ?? '', {
    kind: 'EncryptionConfiguration',
    apiVersion: /^(apiserver\.config\.k8s\.io\/)?v1$/,
    scheme: 'pkg/server/options/encryptionconfig/config.go:119',
    ...(hasCorrection(process.machine, 'auditAndEncryptionChecks') && { shape }),
  });
  if (typeof file === 'string') return `${undecodable}: ${file}`;
  const resources = (file['resources'] ?? []) as readonly ResourceConfiguration[];
  const types = resources.flatMap(({ providers = [] }, i) =>
    providers.flatMap((provider, j) =>
      Object.keys(provider).map((type) => ({
        type,
        at: `resources[${i}].providers[${j}].${type}`,
      })),
    ),
  );
  const unknown = types.find(({ type }) => !/^(aescbc|aesgcm|secretbox|identity|kms)$/.test(type));
  if (unknown !== undefined)
    return `${undecodable}: strict decoding error: unknown field "${unknown.at}"`;
  const problem =
    resources.length === 0
      ? 'resources: Required value: at least one resources is required'
      : resources.map((entry, i) => resourceProblem(entry, `resources[${i}]`)).find(Boolean);
  if (problem !== undefined) return `error while parsing file: ${problem}`;
  reportNotSimulated(
    process,
    encryptionProviders,
    types.map(({ type }) => [type, ''] as const),
  );
  noteChangedKeys(process, resources);
  markLoaded(process, path);
  return (resource, group) => {
    const names = [
      ...(group === '' ? [resource] : []),
      `${resource}.${group}`,
      `*.${group}`,
      '*.*',
    ];
    return resources
      .find((entry) => entry.resources?.some((name) => names.includes(name)))
      ?.providers?.flatMap((provider) => Object.entries(provider))
      .flatMap(
        ([type, settings]) =>
          settings?.keys?.map(({ name, secret = '' }) => ({
            prefix: `k8s:enc:${type}:v1:${name}:`,
            secret,
          })) ?? { prefix: '', secret: '' },
      );
  };
}

/** The keys with which each machine's API server last ran. */
const lastKeys = new WeakMap<Machine, readonly Key[]>();

function noteChangedKeys(process: Process, resources: readonly ResourceConfiguration[]): void {
  const keys = resources
    .flatMap(({ providers = [] }) => providers)
    .flatMap((provider) => Object.values(provider)[0]?.keys ?? []);
  for (const { name = '', secret } of lastKeys.get(process.machine) ?? []) {
    const secrets = keys.filter((key) => key.name === name).map((key) => key.secret);
    if (secrets.length > 0 && !secrets.includes(secret))
      showNote(process, 'encryptionKey', { name });
  }
  lastKeys.set(process.machine, keys);
}

function resourceProblem(
  { resources = [], providers = [] }: ResourceConfiguration,
  path: string,
): string | undefined {
  const required = (name: string) =>
    `${path}.${name}: Required value: at least one ${path}.${name} is required`;
  if (resources.length === 0) return required('resources');
  const at = resources.findIndex((name) => /[A-Z]/.test(name));
  if (at >= 0)
    return `${path}.resources[${at}]: Invalid value: "${resources[at]}": resource name should not contain capital letters`;
  if (providers.length === 0) return required('providers');
  return providers.map((one, j) => providerProblem(one, `${path}.providers[${j}]`)).find(Boolean);
}

function providerProblem(provider: Provider, path: string): string | undefined {
  const [[type, settings] = ['', null], other] = Object.entries(provider);
  if (other !== undefined)
    return `${path}: Invalid value: apiserver.ProviderConfiguration{...}: more than one provider specified in a single element, should split into different list elements`;
  const expected = lengths[type];
  if (expected === undefined) return undefined;
  if (!settings?.keys?.length)
    return `${path}.${type}.keys: Required value: at least one keys is required`;
  for (const [i, { secret = '' }] of settings.keys.entries()) {
    const at = `${path}.${type}.keys[${i}].secret`;
    const size = bytesOfBase64(secret)?.length;
    if (secret === '') return `${at}: Required value: secret must be specified`;
    const hidden = `${at}: Invalid value: "REDACTED": `;
    if (size === undefined) return `${hidden}secrets must be base64 encoded`;
    if (!expected.includes(size)) {
      const wanted = `expected one of [${expected.join(' ')}]`;
      return `${hidden}secret is not of the expected length, got ${size}, ${wanted}`;
    }
  }
  return undefined;
}

/** Throws if none of the resource's providers can read one of these entries. */
export function checkReadable(
  encryption: Encryption | undefined,
  { kind }: Resource,
  entries: readonly StoredEntry[],
  isList: boolean,
): void {
  const prefixes = encryption?.(kind.plural, kind.group)?.map(({ prefix }) => prefix);
  const entry = entries.find(({ cipher }) =>
    prefixes === undefined ? cipher !== undefined : !prefixes.includes(cipher ?? ''),
  );
  if (entry === undefined) return;
  const why =
    prefixes === undefined
      ? 'identity transformer tried to read encrypted data'
      : 'no matching prefix found';
  throw new StatusError(
    internalError(isList ? `unable to transform key "${entry.key}": ${why}` : why),
  );
}
