/**
 * Encryption at rest (`--encryption-provider-config`): which resources are encrypted in etcd, and
 * with which key. Upstream: apiserver pkg/server/options/encryptionconfig,
 * pkg/apis/apiserver/validation.
 *
 * Simplified (Auditing and encryption): Data that is encrypted at rest stays readable even if you
 * remove its key from the configuration. There are no KMS plugins.
 */
import { bytesOfBase64 } from '../../lib/base64.ts';
import type { YamlError } from '../../lib/yaml/index.ts';
import { readYaml } from '../client/read-yaml.ts';

interface Key {
  readonly name?: string;
  readonly secret?: string;
}
type Provider = Readonly<Record<string, { readonly keys?: readonly Key[] } | null>>;
interface Configuration {
  readonly kind?: string;
  readonly resources?: readonly {
    readonly resources?: readonly string[];
    readonly providers?: readonly Provider[];
  }[];
}

/** Returns the prefix of a resource's encrypted values in etcd, or undefined if they are plain. */
export type Encryption = (resource: string, group: string) => string | undefined;

const lengths: Readonly<Record<string, readonly number[]>> = {
  aescbc: [16, 24, 32],
  aesgcm: [16, 24, 32],
  secretbox: [32],
};

/** Parses an EncryptionConfiguration. Returns an error message if it is invalid. */
export function readEncryption(text: string): Encryption | string {
  let file: Configuration;
  try {
    file = readYaml(text) as Configuration;
  } catch (problem) {
    return `error while parsing file: error decoding encryption provider configuration file: ${(problem as YamlError).message}`;
  }
  if (file.kind !== 'EncryptionConfiguration') {
    return "error while parsing file: error decoding encryption provider configuration file: Object 'Kind' is missing";
  }
  const { resources = [] } = file;
  for (const [i, { providers = [] }] of resources.entries()) {
    for (const [j, provider] of providers.entries()) {
      const problem = keyProblem(provider, `resources[${i}].providers[${j}]`);
      if (problem !== undefined) return `error while parsing file: ${problem}`;
    }
  }
  return (resource, group) => {
    const full = group === '' ? resource : `${resource}.${group}`;
    const names = [full, `*.${group}`, '*.*'];
    const found = resources.find((entry) => entry.resources?.some((name) => names.includes(name)));
    const [type, settings] = Object.entries(found?.providers?.[0] ?? {})[0] ?? [];
    const [key] = settings?.keys ?? [];
    return key === undefined ? undefined : `k8s:enc:${type}:v1:${key.name}:`;
  };
}

function keyProblem(provider: Provider, path: string): string | undefined {
  for (const [type, settings] of Object.entries(provider)) {
    const expected = lengths[type] ?? [];
    for (const [i, { secret = '' }] of (settings?.keys ?? []).entries()) {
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
  }
  return undefined;
}
