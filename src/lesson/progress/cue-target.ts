/** Resolves a cue's target (`deploy/web`, `machine/{home}`, `{stray}`) in the cluster view. */
import type { ApiObject } from '../../api/object.ts';
import type { Pod, Service } from '../../api/types.gen.ts';
import type { ObjectName } from '../lesson.ts';
import { namespace, objectsIn, resolveKindName } from '../goals/resources.ts';
import type { GoalContext } from '../goals/goal-context.ts';

/** Returns the target, or undefined while it does not exist. */
export function resolveCueTarget(
  target: string,
  { lookUp, objectsOf }: GoalContext,
): ObjectName | undefined {
  const [, name] = /^\{(\w+)\}$/.exec(target) ?? [];
  if (name !== undefined) return toTarget(lookUp(name));
  const filled = target.replaceAll(/\{(\w+)\}/g, (_braced, inside: string) =>
    String(toTarget(lookUp(inside))?.name),
  );
  const [type = '', ...rest] = filled.split('/');
  const wanted = rest.join('/');
  if (type === 'machine') return { kind: type, name: wanted };
  for (const object of objectsOf(resolveKindName(type) ?? '')) {
    const { metadata } = object;
    const isHere = metadata.namespace === undefined || metadata.namespace === namespace;
    if (metadata.name === wanted && isHere) return nameOf(object);
  }
  return undefined;
}

/** Returns the Pods in `default` that a machine runs, a Service selects, or another object owns. */
export function podsOfTarget(
  { kind, name, uid }: ObjectName,
  { state }: GoalContext,
): ObjectName[] {
  const target = state.objects.get(uid ?? '');
  const objectsOf = objectsIn(state.forCluster(target && state.clusterOf(target)));
  const owners = new Set([uid]);
  const isOwned = ({ metadata }: ApiObject): boolean =>
    metadata.ownerReferences?.some((owner) => owners.has(owner.uid)) === true;
  for (const between of [...objectsOf('ReplicaSet'), ...objectsOf('Job')]) {
    if (isOwned(between)) owners.add(between.metadata.uid);
  }
  const service = [...objectsOf('Service')].find(({ metadata }) => metadata.uid === uid);
  const selector = Object.entries((service as Service | undefined)?.spec?.selector ?? {});
  const belongs = (pod: ApiObject): boolean => {
    if (kind === 'machine' || kind === 'Node') return (pod as Pod).spec?.nodeName === name;
    if (selector.length === 0) return isOwned(pod);
    return selector.every(([key, value]) => pod.metadata.labels?.[key] === value);
  };
  return [...objectsOf('Pod')]
    .filter((pod) => pod.metadata.namespace === namespace && belongs(pod))
    .map(nameOf);
}

/** Converts the value of a lesson's name to a target. A string names a machine. */
function toTarget(value: unknown): ObjectName | undefined {
  if (typeof value === 'string') return value === '' ? undefined : { kind: 'machine', name: value };
  return value === null || value === undefined ? undefined : nameOf(value as ApiObject);
}

const nameOf = ({ kind, metadata: { name, namespace: where, uid } }: ApiObject): ObjectName => ({
  kind,
  name,
  ...(where === undefined || where === '' ? {} : { namespace: where }),
  uid,
});
