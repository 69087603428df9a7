/** Recognises the words that name a kind, in commands, output, manifests and prose. */
import type { SceneModel } from '../../../scene/model.ts';

/** Common kinds, which count even if the cluster has no such object, with their other names. */
const OTHER_NAMES: Readonly<Record<string, readonly string[]>> = {
  pod: ['po'],
  deployment: ['deploy'],
  replicaset: ['rs'],
  statefulset: ['sts'],
  daemonset: ['ds'],
  replicationcontroller: ['rc'],
  job: [],
  cronjob: ['cj'],
  service: ['svc', 'endpoints', 'ep'],
  ingress: ['ing'],
  networkpolicy: ['netpol'],
  configmap: ['cm'],
  secret: [],
  persistentvolumeclaim: ['pvc', 'claim'],
  persistentvolume: ['pv'],
  storageclass: ['sc'],
  serviceaccount: ['sa'],
  horizontalpodautoscaler: ['hpa'],
  poddisruptionbudget: ['pdb'],
  role: [],
  rolebinding: [],
  node: [],
  // These often share a workload's name, and are not drawn as objects.
  namespace: ['ns', '-n'],
  container: ['-c'],
  image: [],
};

/** Returns the kind, in lower case, that a word names. */
export type KindReader = (word: string | undefined) => string | undefined;

/** Returns a reader of words such as `svc`, `Pods`, `deployment.apps`, `--image` and `secretKeyRef`. */
export function kindReader(moreKinds: Iterable<string>): KindReader {
  const kinds = new Map<string, string>();
  for (const [kind, names] of Object.entries(OTHER_NAMES)) {
    for (const name of names) kinds.set(name, kind);
  }
  for (const kind of new Set([...Object.keys(OTHER_NAMES), ...moreKinds])) {
    const plural = kind.replace(/s$/, 'se').replace(/(?<![aeiou])y$/, 'ie');
    kinds.set(kind, kind).set(`${plural}s`, kind);
  }
  return (word = '') =>
    kinds.get(word.replaceAll(/^--|\.(?!ya?ml|json).+|(?:Name|(?:Key)?Ref)$/g, '').toLowerCase());
}

/** Returns the kind, in lower case, of the object or node that has a key. */
export function kindOfKey(
  key: string,
  { pods, services, owners, cards }: SceneModel,
): string | undefined {
  if (key.startsWith('machine/')) return key === 'machine/laptop' ? undefined : 'node';
  if (pods.has(key)) return 'pod';
  return services.has(key) ? 'service' : (owners.get(key) ?? cards.get(key))?.kind.toLowerCase();
}
