/** Resolves a target (`deploy/web`, `machine/{home}`, `{stray}`) to objects and machines. */
import type { ApiObject } from '../../api/object.ts';
import type { Pod, Service } from '../../api/types.gen.ts';
import type { ObjectName } from '../lesson.ts';
import { namespace, objectsIn } from '../goals/resources.ts';
import type { GoalContext } from '../goals/goal-context.ts';
import { withNames, namesIn } from '../read/names.ts';
import { lessonNameOf, type ObjectTarget, parseTarget } from '../subject/target.ts';

type TargetContext = Pick<GoalContext, 'lookUp' | 'state' | 'defaultCluster'>;

/** Returns what a target names now. */
export function resolveTarget(text: string, context: TargetContext): ObjectName[] {
  const lessonName = lessonNameOf(text);
  if (lessonName !== undefined) return [toTarget(context.lookUp(lessonName)) ?? []].flat();
  const target = fillTarget(text, context);
  if (target === undefined) return [];
  const { kind, name = '', cluster } = target;
  if (kind === 'machine') return [{ kind, name }];
  return [...context.state.forCluster(cluster).of(kind).values()]
    .filter((object) => matchesTarget(object, target))
    .map(nameOf);
}

/** Parses a target with the values of the lesson's names. Returns undefined while one has none. */
export function fillTarget(
  text: string,
  { lookUp, defaultCluster }: TargetContext,
): ObjectTarget | undefined {
  const values = namesIn(text).map((name) => [name, toTarget(lookUp(name))?.name ?? ''] as const);
  if (lessonNameOf(text) !== undefined || values.some(([, value]) => value === ''))
    return undefined;
  const target = parseTarget(withNames(text, Object.fromEntries(values)));
  return typeof target === 'string'
    ? undefined
    : { ...target, cluster: target.cluster ?? defaultCluster };
}

/** The objects that Kubernetes itself puts into a namespace. A target has to name them. */
const builtIn =
  /^((Service|Endpoints|EndpointSlice)\/kubernetes|ConfigMap\/kube-root-ca\.crt|ServiceAccount\/default)$/;

/** Does not compare the cluster. */
export function matchesTarget({ kind, metadata }: ApiObject, target: ObjectTarget): boolean {
  if (kind !== target.kind || (metadata.namespace || undefined) !== target.namespace) return false;
  const isNamed =
    target.name === undefined
      ? !builtIn.test(`${kind}/${metadata.name}`)
      : target.name === metadata.name;
  return (
    isNamed &&
    (target.labels ?? []).every((pair) => {
      const [key = '', value] = pair.split('=');
      return metadata.labels?.[key] === value;
    })
  );
}

/** Returns the Pods that a Service selects or another object owns, or those in `default` that a machine runs. */
export function podsOfTarget(
  { kind, name, uid, namespace: own = namespace }: ObjectName,
  { state }: TargetContext,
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
    .filter((pod) => pod.metadata.namespace === own && belongs(pod))
    .map(nameOf);
}

/** Converts the value of a lesson's name to a target. A string names a machine. */
function toTarget(value: unknown): ObjectName | undefined {
  if (typeof value === 'string') return value === '' ? undefined : { kind: 'machine', name: value };
  return (value as Partial<ApiObject> | null)?.metadata ? nameOf(value as ApiObject) : undefined;
}

const nameOf = ({ kind, metadata: { name, namespace: where, uid } }: ApiObject): ObjectName => ({
  kind,
  name,
  ...(where === undefined || where === '' ? {} : { namespace: where }),
  uid,
});
