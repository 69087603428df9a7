/** Finds the Secrets and ConfigMaps that are probably missing because a stand-in did not write them. */
import { isPodActive, podPhase } from '../api/kinds/pod/queries.ts';
import { requirementsOf } from '../api/kinds/pod/requirements.ts';
import type { ApiObject } from '../api/object.ts';
import type { ConfigMap, Deployment, Event, Pod } from '../api/types.gen.ts';
import type { TraceEntry } from '../kernel/index.ts';
import type { Guess } from '../lib/guesses/guess.ts';
import { nearMiss } from '../lib/near-miss.ts';
import type { ClusterState } from './cluster-state.ts';
import { recordOf } from './records.ts';
import { allows, instanceOf, rulesIn, type SkippedWriter } from './skipped-writers.ts';

interface Wanted {
  readonly kind: string;
  readonly name: string;
  readonly namespace: string;
}

export interface Placeholder extends Wanted {
  /** The stand-in whose real program would probably have written the object. */
  readonly writer: SkippedWriter;
  /** Creates the object, or adds to it, with every key that a Pod needs. */
  readonly command: string;
}

const value = 'placeholder';
/** No object or key can have another name, and a shell takes these as they are. */
const isValidName = (name: string): boolean => /^[\w.][\w.-]*$/.test(name);

/** Returns the keys that the Pods of a namespace need, also the Pods that do not exist yet. */
function neededKeys({ kind, name, namespace }: Wanted, cluster: ClusterState): string[] {
  const keys = ['Pod', 'Deployment', 'StatefulSet', 'DaemonSet', 'Job']
    .flatMap((each) => [...cluster.of<Deployment>(each).values()])
    .filter(({ metadata }) => metadata.namespace === namespace)
    .flatMap((object) => requirementsOf((object.spec?.template ?? object) as Pod))
    .flatMap((one) => (one.kind === kind && one.name === name ? (one.key ?? []) : []));
  return [...new Set(keys)].sort();
}

/** Whether a custom resource that a writer may read has this name, or names it as its Secret. */
function isRequestedFrom(writer: SkippedWriter, wanted: Wanted, cluster: ClusterState): boolean {
  const groups = rulesIn(writer, wanted.namespace).flatMap(({ apiGroups = [] }) => apiGroups);
  const names = ({ metadata, spec }: ApiObject & { readonly spec?: unknown }): boolean =>
    metadata.name === wanted.name || JSON.stringify(spec ?? '').includes(`"${wanted.name}"`);
  return cluster.inNamespace(wanted.namespace).some((object) => {
    const [group = ''] = object.apiVersion.split('/');
    return (
      /\./.test(group) && !group.endsWith('.k8s.io') && groups.includes(group) && names(object)
    );
  });
}

/**
 * Returns the writer that was allowed to write an object, and names it. Otherwise returns a finished
 * task of the same application, unless it names only other objects or the name looks like a typo.
 */
function findWriter(
  wanted: Wanted,
  user: ApiObject,
  exists: boolean,
  cluster: ClusterState,
): SkippedWriter | undefined {
  const { kind, name, namespace } = wanted;
  const resource = `${kind.toLowerCase()}s`;
  const verbs = exists ? ['update', 'patch'] : ['create'];
  const allowed = [...cluster.skippedWriters.values()]
    .filter((writer) =>
      rulesIn(writer, namespace).some((one) => allows(one, verbs, resource, name)),
    )
    .sort((a, b) => Number(a.role === 'controller') - Number(b.role === 'controller'));
  const namesInRules = (writer: SkippedWriter): string[] =>
    rulesIn(writer, namespace).flatMap(({ resources, resourceNames = [] }) =>
      resources?.includes(resource) ? resourceNames : [],
    );
  const naming = allowed.find(
    (writer) =>
      [...writer.words, ...namesInRules(writer)].includes(name) ||
      (writer.role === 'controller' && isRequestedFrom(writer, wanted, cluster)),
  );
  if (naming !== undefined || exists) return naming;
  const others = [...cluster.of(kind).values()].flatMap(({ metadata }) =>
    metadata.namespace === namespace ? metadata.name : [],
  );
  if (nearMiss(name, others) !== undefined) return undefined;
  return allowed.find(
    (writer) =>
      writer.role !== 'controller' &&
      writer.namespace === namespace &&
      namesInRules(writer).length === 0 &&
      (writer.instance ?? instanceOf(user)) === (instanceOf(user) ?? writer.instance),
  );
}

function commandFor({ kind, name, namespace }: Wanted, keys: string[], exists: boolean): string {
  const isSecret = kind === 'Secret';
  const target = `${name} -n ${namespace}`;
  if (!exists) {
    const literals = keys.map((key) => ` --from-literal=${key}=${value}`).join('');
    return `kubectl create ${isSecret ? 'secret generic' : 'configmap'} ${target}${literals}`;
  }
  const data = Object.fromEntries(keys.map((key) => [key, value]));
  const patch = JSON.stringify(isSecret ? { stringData: data } : { data });
  return `kubectl patch ${kind.toLowerCase()} ${target} -p '${patch}'`;
}

/** Returns the placeholder for an object, or for keys of it, that a Pod or a workload lacks. */
export function placeholderFor(
  user: ApiObject,
  { kind, name }: { readonly kind: string; readonly name: string },
  cluster: ClusterState,
): Placeholder | undefined {
  if (cluster.skippedWriters.size === 0 || !/^(Secret|ConfigMap)$/.test(kind)) return undefined;
  const wanted = { kind, name, namespace: user.metadata.namespace ?? '' };
  const object = cluster.find<ConfigMap>(kind, name, wanted.namespace);
  const exists = object !== undefined;
  const present = Object.keys({ ...object?.data, ...object?.binaryData });
  const keys = neededKeys(wanted, cluster).filter((key) => !present.includes(key));
  if ((exists && keys.length === 0) || ![name, ...keys].every(isValidName)) return undefined;
  const writer = findWriter(wanted, user, exists, cluster);
  return writer && { ...wanted, writer, command: commandFor(wanted, keys, exists) };
}

/**
 * Returns the placeholders that Pending Pods wait for, each once. In a world with several clusters,
 * pass the state of one.
 */
export function findPlaceholders(
  cluster: ClusterState,
  pods: Iterable<Pod> = cluster.of<Pod>('Pod').values(),
): Placeholder[] {
  const found = new Map<string, Placeholder>();
  for (const pod of pods) {
    if (!isPodActive(pod) || podPhase(pod) !== 'Pending') continue;
    for (const requirement of requirementsOf(pod)) {
      const placeholder = placeholderFor(pod, requirement, cluster);
      if (placeholder !== undefined) found.set(placeholder.command, placeholder);
    }
  }
  return [...found.values()];
}

export const guessOfPlaceholder = ({ writer, kind, name, command }: Placeholder): Guess => ({
  is: 'skippedWriter',
  image: writer.image,
  role: writer.role,
  writer: writer.name,
  kind,
  name,
  remedy: command,
});

/** Returns the guesses behind a trace entry, if that is a kubelet's warning about a missing object. */
export function guessesOfWarning(entry: TraceEntry, cluster: ClusterState): Guess[] {
  const record = recordOf(entry);
  if (record?.type !== 'write' || record.object.kind !== 'Event') return [];
  const own = cluster.forCluster(record.clusterName);
  const { reason = '', involvedObject } = record.object as Event;
  if (own.skippedWriters.size === 0 || !/^Failed(Mount)?$/.test(reason)) return [];
  const pod = own.of<Pod>('Pod').get(involvedObject.uid ?? '');
  return pod ? findPlaceholders(own, [pod]).map(guessOfPlaceholder) : [];
}
