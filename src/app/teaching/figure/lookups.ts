/**
 * Lookups keep a button working while the cluster changes. At each press, `{pod:web}` becomes a Pod of
 * the workload `web`, and `{replicas+1:web}` one more than its replicas. The full form of a reference
 * is `NAMESPACE/NAME@CLUSTER`.
 */
import type { SceneModel } from '../../../scene/model.ts';
import type { OwnerView, PodView } from '../../../worker/protocol.ts';
import { ButtonError } from './button-error.ts';

type NamedObject = Pick<PodView, 'namespace' | 'name' | 'cluster'>;

export const referenceTo = ({ namespace, name, cluster }: NamedObject): string =>
  (/^(default)?$/.test(namespace) ? name : `${namespace}/${name}`) + (cluster ? `@${cluster}` : '');

const matches = (object: NamedObject, reference: string): boolean =>
  referenceTo(object) === reference.replace(/^default\//, '');

/** Returns a Pod's highest owner, such as its Deployment. */
export function workloadOf(pod: PodView, { owners }: SceneModel): OwnerView | undefined {
  const owner = owners.get(pod.owner ?? '');
  return owners.get(owner?.owner ?? '') ?? owner;
}

/** Returns the reference that finds a Pod, or the Pod that replaces it. */
function podReference(pod: PodView, model: SceneModel): string {
  const workload = workloadOf(pod, model);
  return referenceTo(workload === undefined || workload.kind === 'StatefulSet' ? pod : workload);
}

/** Returns the Pods of a workload, or the Pod of that name, oldest first and without terminating ones. */
const podsOf = (reference: string, model: SceneModel): PodView[] =>
  [...model.pods.values()]
    .filter((pod) => matches(pod, reference) || matches(workloadOf(pod, model) ?? pod, reference))
    .filter(({ look, grace }) => look !== 'terminating' && grace === undefined)
    .sort((a, b) => a.createdAt - b.createdAt);

/**
 * Replaces the lookups in an action. Throws a `ButtonError` if one finds nothing.
 * @param running the commands that have not ended. Their Pods are chosen last.
 */
export function resolveLookups(
  action: string,
  model: SceneModel,
  running: readonly string[] = [],
): string {
  return action
    .replaceAll(/\{pod:([\w./@-]+)\}/g, (_, reference: string) => {
      const names = podsOf(reference, model).map(({ name }) => name);
      const name = names.find((each) => !running.some((line) => line.includes(each))) ?? names[0];
      if (name === undefined) throw new ButtonError('noPod', reference);
      return name;
    })
    .replaceAll(/\{replicas([+-]\d+):([\w./@-]+)\}/g, (_, change: string, reference: string) => {
      const workload = [...model.owners.values()].find((each) => matches(each, reference));
      if (workload === undefined) throw new ButtonError('noWorkload', reference);
      return String(Math.max(0, workload.wanted + Number(change)));
    });
}

/** Replaces generated Pod names by lookups, also those of Pods that are gone. */
export function withLookups(command: string, model: SceneModel): string {
  const { owners } = model;
  // Kubernetes' random suffixes have no vowels.
  return command.replaceAll(
    /(?<![\w.:-])([a-z0-9][a-z0-9.-]*)-[bcdfghj-np-tv-xz24-9]{5}(?![\w.-])/g,
    (name, prefix: string) => {
      const namespace = /(?:\s-n|--namespace)[= ]*([\w-]+)/.exec(command)?.[1] ?? 'default';
      const named = [...owners.values()].filter(
        (each) => each.name === prefix && !/^(Deployment|StatefulSet)$/.test(each.kind),
      );
      const owner = named.find((each) => each.namespace === namespace) ?? named[0];
      return owner ? `{pod:${referenceTo(owners.get(owner.owner ?? '') ?? owner)}}` : name;
    },
  );
}

/** Returns a name for a key of the cluster view that outlasts uids and Pod names: `Service web`. */
export function subjectOfKey(key: string, model: SceneModel): string {
  const pod = model.pods.get(key);
  if (pod) return `Pod ${podReference(pod, model)}`;
  const service = model.services.get(key);
  if (service) return `Service ${referenceTo(service)}`;
  const other = model.owners.get(key) ?? model.cards.get(key);
  return other ? `${other.kind} ${referenceTo(other)}` : key;
}

/** Returns the current key for a result of `subjectOfKey`. Among a workload's Pods, it is the newest. */
export function keyOfSubject(subject: string, model: SceneModel): string | undefined {
  const [kind, reference] = subject.split(' ');
  if (reference === undefined) return subject;
  if (kind === 'Pod') return podsOf(reference, model).at(-1)?.uid;
  const keys = [...model.services.keys(), ...model.owners.keys(), ...model.cards.keys()];
  return keys.find((key) => subjectOfKey(key, model) === subject);
}
