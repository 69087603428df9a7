/** Short ways to write the API objects that kubeadm and flannel's manifest create. */
import type { JsonObject } from '../../../lib/json.ts';
import { mergePatch } from '../../../api/patch/index.ts';
import { sha256 } from '../../../lib/sha256.ts';
import { writeSortedYaml } from '../../../lib/yaml/write.ts';
import { readYaml } from '../../../k8s/client/index.ts';

const rbac = 'rbac.authorization.k8s.io';

export const hostPath = (name: string, path: string, type = ''): JsonObject => ({
  name,
  hostPath: { path, type },
});

const subject =
  (kind: 'Group' | 'User') =>
  (name: string): JsonObject => ({ apiGroup: rbac, kind, name });
export const group = subject('Group');
export const user = subject('User');
export const account = (name: string, namespace: string): JsonObject => ({
  kind: 'ServiceAccount',
  name,
  namespace,
});

export const clusterRole = (name: string, rules: readonly JsonObject[]): JsonObject => ({
  apiVersion: `${rbac}/v1`,
  kind: 'ClusterRole',
  metadata: { name },
  rules: [...rules],
});

/** Gives a ClusterRole to somebody. */
export const clusterBinding = (name: string, role: string, to: JsonObject): JsonObject => ({
  apiVersion: `${rbac}/v1`,
  kind: 'ClusterRoleBinding',
  metadata: { name },
  roleRef: { apiGroup: rbac, kind: 'ClusterRole', name: role },
  subjects: [to],
});

/** A Role to read one ConfigMap, and who has it. */
export const reader = (
  namespace: string,
  name: string,
  map: string,
  subjects: readonly JsonObject[],
): readonly JsonObject[] => [
  {
    apiVersion: `${rbac}/v1`,
    kind: 'Role',
    metadata: { name, namespace },
    rules: [{ apiGroups: [''], resourceNames: [map], resources: ['configmaps'], verbs: ['get'] }],
  },
  {
    apiVersion: `${rbac}/v1`,
    kind: 'RoleBinding',
    metadata: { name, namespace },
    roleRef: { apiGroup: rbac, kind: 'Role', name },
    subjects: [...subjects],
  },
];

export const serviceAccount = (
  name: string,
  namespace: string,
  labels?: JsonObject,
): JsonObject => ({
  apiVersion: 'v1',
  kind: 'ServiceAccount',
  metadata: { name, namespace, ...(labels === undefined ? {} : { labels }) },
});

export const configMap = (
  name: string,
  namespace: string,
  data: Readonly<Record<string, string>>,
  { labels, annotations }: { labels?: JsonObject; annotations?: JsonObject } = {},
): JsonObject => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: {
    name,
    namespace,
    ...(labels === undefined ? {} : { labels }),
    ...(annotations === undefined ? {} : { annotations }),
  },
  data,
});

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
