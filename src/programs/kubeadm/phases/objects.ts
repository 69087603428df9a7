/** Short ways to write the API objects that kubeadm and flannel's manifest create. */
import type { JsonObject } from '../../../lib/json.ts';
import { mergePatch } from '../../../api/patch/index.ts';
import { sha256 } from '../../../lib/sha256.ts';
import { writeSortedYaml } from '../../../lib/yaml/write.ts';
import { readYaml } from '../../../k8s/client/index.ts';

/** kubeadm's annotation of what it wrote, to see later whether somebody has changed it. */
export function componentHash(data: Readonly<Record<string, string>>): JsonObject {
  const text = Object.keys(data)
    .sort()
    .map((key) => data[key])
    .join('');
  const digest = [...sha256(text)].map((word) => word.toString(16).padStart(8, '0')).join('');
  return { 'kubeadm.kubernetes.io/component-config.hash': `sha256:${digest}` };
}

/** The part of a component's configuration that says how it writes its log, all of it defaults. */
export const loggingYaml = `logging:
  flushFrequency: 0
  options:
    json:
      infoBufferSize: "0"
    text:
      infoBufferSize: "0"
  verbosity: 0
`;

/** A component's configuration: what the user says, over kubeadm's own text. */
export const overlaid = (text: string, said: JsonObject | undefined): string =>
  said === undefined
    ? text
    : writeSortedYaml(mergePatch(readYaml(text) as JsonObject, said) as JsonObject);
