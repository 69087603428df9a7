/** Helpers for the component configurations that kubeadm writes. */
import type { JsonObject } from '../../../lib/json.ts';
import { mergePatch } from '../../../api/patch/index.ts';
import { sha256 } from '../../../lib/hashes/sha256.ts';
import { writeSortedYaml } from '../../../lib/yaml/write.ts';
import { readYaml } from '../../../k8s/client/index.ts';

/** Returns the hash annotation with which kubeadm detects later changes to a configuration. */
export function componentHash(data: Readonly<Record<string, string>>): JsonObject {
  const text = Object.keys(data)
    .sort()
    .map((key) => data[key])
    .join('');
  const digest = [...sha256(text)].map((word) => word.toString(16).padStart(8, '0')).join('');
  return { 'kubeadm.kubernetes.io/component-config.hash': `sha256:${digest}` };
}

/** The default logging section of a component's configuration. */
export const loggingYaml = `logging:
  flushFrequency: 0
  options:
    json:
      infoBufferSize: "0"
    text:
      infoBufferSize: "0"
  verbosity: 0
`;

/** Merges the user's settings over kubeadm's YAML for a component. */
export const withOverrides = (text: string, overrides: JsonObject | undefined): string =>
  overrides === undefined
    ? text
    : writeSortedYaml(mergePatch(readYaml(text) as JsonObject, overrides) as JsonObject);
