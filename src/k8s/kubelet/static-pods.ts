/**
 * Static Pods: manifests in a directory of the machine. Upstream: pkg/kubelet/config/file.go,
 * common.go (applyDefaults), pkg/kubelet/pod/mirror_client.go.
 */
import { freeze } from '../../api/freeze.ts';
import { pod as podKind } from '../../api/kinds/pod.ts';
import { fnv32a } from '../../api/names.ts';
import type { Pod } from '../../api/types.gen.ts';
import type { YamlError } from '../../lib/yaml/index.ts';
import { formatTime } from '../../kernel/calendar.ts';
import type { Machine } from '../../host/index.ts';
import type { KubeletConfig } from './config.ts';
import { readYaml } from '../client/read-yaml.ts';
import { jsonAsYaml } from '../../lib/yaml/json-input.ts';
import { referencesOf } from '../../api/kinds/pod/referenced-resources.ts';
import { releaseHas } from '../../lib/kubernetes/differences.ts';
import { hasCorrection } from '../../lib/corrections.ts';

export const annotations = {
  hash: 'kubernetes.io/config.hash',
  mirror: 'kubernetes.io/config.mirror',
  seen: 'kubernetes.io/config.seen',
  source: 'kubernetes.io/config.source',
} as const;

export const isMirror = ({ metadata }: Pod): boolean =>
  metadata.annotations?.[annotations.mirror] !== undefined;

type StaticPodConfig = Pick<KubeletConfig, 'nodeName' | 'version' | 'values'>;

/** Returns the error for a static Pod that refers to an API object. */
export function referenceProblem(
  { spec }: Pod,
  machine: Machine,
  { version, values }: StaticPodConfig,
): string | undefined {
  if (!hasCorrection(machine, 'staticPodReferences')) return undefined;
  const references = referencesOf(spec);
  const gate = 'PreventStaticPodAPIReferences';
  if (values?.get(`featureGates.${gate}`) ?? releaseHas(version, gate))
    return references[0] && `static pods may not reference ${references[0]}`;
  if (references.includes('clustertrustbundles'))
    return 'static pods may not use ClusterTrustBundle projected volume sources';
  return references.includes('resourceclaims')
    ? 'static pods may not use ResourceClaims'
    : undefined;
}

interface StaticPodFiles {
  readonly pods: ReadonlyMap<string, Pod>;
  /** The errors of files that cannot be parsed. */
  readonly problems: ReadonlyMap<string, string>;
  /** The errors of Pods that refer to API objects. */
  readonly refused: ReadonlyMap<string, string>;
}

/**
 * Reads a manifest directory. Returns the Pods, and the errors of invalid files, by path.
 * @param running has the uids of the Pods that were accepted, which a raised revision must not stop.
 */
export function readStaticPods(
  machine: Machine,
  path: string | undefined,
  config: StaticPodConfig,
  running?: ReadonlyMap<string, unknown>,
): StaticPodFiles {
  const pods = new Map<string, Pod>();
  const problems = new Map<string, string>();
  const refused = new Map<string, string>();
  if (path === undefined) return { pods, problems, refused };
  for (const name of machine.files.list(path) ?? []) {
    const file = `${path}/${name}`;
    const text = name.startsWith('.') ? undefined : machine.files.read(file);
    if (text === undefined) continue;
    const found = readManifest(text, machine, config.nodeName);
    if (typeof found === 'string') problems.set(file, found);
    else {
      const problem = running?.has(found.metadata.uid)
        ? undefined
        : referenceProblem(found, machine, config);
      if (problem === undefined) pods.set(file, found);
      else refused.set(file, problem);
    }
  }
  return { pods, problems, refused };
}

/** Returns the static Pod of a manifest, or an error message. */
export function readManifest(
  text: string,
  machine: Machine,
  nodeName: string,
  source: 'file' | 'http' = 'file',
): Pod | string {
  let read: unknown;
  try {
    read = readYaml(jsonAsYaml(text));
  } catch (problem) {
    return (problem as YamlError).message;
  }
  const manifest = read as Pod | null | undefined;
  if (manifest?.kind !== 'Pod') return "Object 'Kind' is missing or is no Pod";
  if (manifest.metadata?.name === undefined) return 'invalid pod: metadata.name: Required value';
  const hash = hashOf(`${nodeName}\n${text}`);
  const { metadata, spec } = manifest;
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      ...metadata,
      name: `${metadata.name}-${nodeName}`,
      namespace: metadata.namespace ?? 'default',
      uid: hash,
      annotations: {
        ...metadata.annotations,
        [annotations.hash]: hash,
        [annotations.seen]: formatTime(machine.site.clock),
        [annotations.source]: source,
      },
    },
    spec: {
      ...spec,
      nodeName,
      ...(source === 'file' && {
        tolerations: [...(spec?.tolerations ?? []), { effect: 'NoExecute', operator: 'Exists' }],
      }),
    },
    status: {},
  } as unknown as Pod;
  return freeze((podKind.defaults?.(pod) ?? pod) as Pod);
}

/** Returns 32 hexadecimal digits, like an MD5, from four rounds of FNV. */
function hashOf(text: string): string {
  let hash = '';
  for (let round = 0; round < 4; round++) {
    hash += fnv32a(text, 0x811c9dc5 ^ (round * 0x9e3779b1))
      .toString(16)
      .padStart(8, '0');
  }
  return hash;
}

/**
 * Returns the mirror Pod of a static Pod.
 * @param nodeUid the UID of the Node that owns it.
 */
export const mirrorOf = (pod: Pod, nodeUid: string): Pod => ({
  ...pod,
  metadata: {
    name: pod.metadata.name,
    ...(pod.metadata.namespace === undefined ? {} : { namespace: pod.metadata.namespace }),
    ...(pod.metadata.labels === undefined ? {} : { labels: pod.metadata.labels }),
    annotations: {
      ...pod.metadata.annotations,
      [annotations.mirror]: pod.metadata.annotations?.[annotations.hash] ?? '',
    },
    ownerReferences: [
      {
        apiVersion: 'v1',
        kind: 'Node',
        name: pod.spec?.nodeName ?? '',
        uid: nodeUid,
        controller: true,
      },
    ],
  } as unknown as Pod['metadata'],
});
