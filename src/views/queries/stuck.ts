/**
 * Finds a user's object that is stuck, and why, from conditions, waiting containers and events. It
 * reports the root cause, not the objects that depend on it.
 */
import { isPullFailure, unpulledImagesOf } from '../../api/kinds/pod/unpulled-images.ts';
import type { ApiObject } from '../../api/object.ts';
import { matchesPairs } from '../../api/selectors.ts';
import type { Pod, Service } from '../../api/types.gen.ts';
import type { ClusterState } from '../../trace/cluster-state.ts';
import type { ClusterDefinition } from '../../world/definition.ts';
import type { StuckObject } from '../views.ts';

/** A problem counts only after it has lasted this many simulated ms. */
const minStuckMs = 10_000;
/** Ingress controllers write addresses once a minute. */
const addressMs = 75_000;
const system = /^kube-/;

interface Condition {
  readonly type: string;
  readonly status: string;
  readonly reason?: string;
  readonly message?: string;
  readonly lastTransitionTime?: string;
}

/** The fields that various kinds use to report their progress. */
interface ObjectWithStatus extends ApiObject {
  readonly spec?: { readonly replicas?: number; readonly type?: string };
  readonly status?: {
    readonly phase?: string;
    readonly conditions?: readonly Condition[];
    readonly replicas?: number;
    readonly desiredNumberScheduled?: number;
    readonly currentNumberScheduled?: number;
    readonly active?: unknown;
    readonly loadBalancer?: { readonly ingress?: readonly unknown[] };
  };
}

interface CoreEvent extends ApiObject {
  readonly type?: string;
  readonly reason?: string;
  readonly message?: string;
  readonly lastTimestamp?: string;
  readonly involvedObject: { readonly uid?: string };
}

interface Evidence {
  readonly cluster: ClusterState;
  /** Returns the simulated ms since a timestamp, or NaN if there is none. */
  readonly since: (timestamp: string | undefined) => number;
  /** The last event of each object, by its uid. */
  readonly events: ReadonlyMap<string, CoreEvent>;
}

type Problem = Pick<StuckObject, 'reason' | 'message'> | undefined;

/** Conditions to ignore: those that summarize other objects, and neutral ones. */
const ignoredConditions = /Ready|Available|Initialized|Limited|Suspended|Disruption|Resiz/;
/** Conditions that are bad when True. All others are bad when False. */
const negativeConditions = /Fail|Error|Remaining/;
/** Normal reasons for a container to be waiting. */
const normalWaitReasons = new Set(['ContainerCreating', 'PodInitializing']);
/**
 * Root causes rank first: a claim before its Pod, a Pod before its owner, Services and Ingresses
 * last.
 */
const ranks: Readonly<Record<string, number>> = {
  PersistentVolumeClaim: -2,
  Pod: -1,
  Namespace: 1,
  Service: 2,
  Ingress: 3,
};

/**
 * Returns the stuck object, if any.
 * @param clock the cluster's time in ms since 1970.
 */
export function findStuckObject(
  state: ClusterState,
  clock: number,
  clusters?: readonly ClusterDefinition[],
): StuckObject | undefined {
  if (clusters === undefined) return findInCluster(state, clock, true);
  // A member's problem comes first, because Karmada's objects only report it.
  const hasNodes = ({ podSubnet }: ClusterDefinition): boolean => podSubnet !== undefined;
  for (const each of clusters.toSorted((a, b) => Number(hasNodes(b)) - Number(hasNodes(a)))) {
    const found = findInCluster(state.forCluster(each.name), clock, hasNodes(each));
    if (found !== undefined) return { ...found, cluster: each.name };
  }
  return undefined;
}

/** @param hasNodes false for a control plane whose Services never get Pods or an address. */
function findInCluster(
  cluster: ClusterState,
  clock: number,
  hasNodes: boolean,
): StuckObject | undefined {
  const since = (timestamp: string | undefined) => clock - Date.parse(timestamp ?? '');
  const evidence = { cluster, since, events: lastEvents(cluster) };
  const found: StuckObject[] = [];
  for (const object of cluster.objects.values()) {
    const { kind, metadata } = object;
    const { namespace = '', name, creationTimestamp } = metadata;
    const home = kind === 'Namespace' ? name : namespace;
    if (home === '' || system.test(home) || since(creationTimestamp) < minStuckMs) continue;
    if (!hasNodes && /^(Service|Ingress|Work)$/.test(kind)) continue;
    const problem = problemOf(object as ObjectWithStatus, evidence);
    if (problem !== undefined) found.push({ kind, namespace, name, ...problem });
  }
  const [first] = found.toSorted((a, b) => (ranks[a.kind] ?? 0) - (ranks[b.kind] ?? 0));
  if (first === undefined || !isPullFailure(first.reason)) return first;
  return { ...first, standInCommand: standInCommand(cluster) };
}

/** Names the image if only one is missing. The kubelet accepted its name, so it needs no quotes. */
function standInCommand(cluster: ClusterState): string {
  const waiting = [...cluster.of<Pod>('Pod').values()]
    .map(unpulledImagesOf)
    .filter((images) => images.some(({ hasFailed }) => hasFailed));
  const [image, ...more] = new Set(waiting.flat().map((one) => one.image));
  return `standin ${image === undefined || more.length > 0 ? '--all' : image}`;
}

function lastEvents(cluster: ClusterState): ReadonlyMap<string, CoreEvent> {
  const events = [...cluster.of<CoreEvent>('Event').values()];
  const revision = ({ metadata }: CoreEvent) => Number(metadata.resourceVersion);
  const inOrder = events.toSorted((a, b) => revision(a) - revision(b));
  return new Map(inOrder.map((event) => [event.involvedObject.uid ?? '', event]));
}

function problemOf(object: ObjectWithStatus, evidence: Evidence): Problem {
  if (object.metadata.deletionTimestamp !== undefined) return deletionProblem(object, evidence);
  return (
    containerProblem(object as Pod) ??
    conditionProblem(object, evidence) ??
    eventProblem(object, evidence) ??
    selectorProblem(object as Service, evidence) ??
    addressProblem(object, evidence)
  );
}

function deletionProblem(object: ObjectWithStatus, evidence: Evidence): Problem {
  const { deletionTimestamp, finalizers = [] } = object.metadata;
  // Allow for the 30-second grace period of its dependents.
  if (evidence.since(deletionTimestamp) < 30_000 + minStuckMs) return undefined;
  if (finalizers.length === 0) return conditionProblem(object, evidence);
  return { reason: 'Finalizers', message: finalizers.join(', ') };
}

function containerProblem({ kind, status }: Pod): Problem {
  if (kind !== 'Pod' || status?.phase === 'Succeeded') return undefined;
  const all = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])];
  for (const { state, restartCount, ready } of all) {
    const { reason, message = '' } = state?.waiting ?? {};
    if (reason !== undefined && !normalWaitReasons.has(reason)) return { reason, message };
    // A container between two back-offs is still crash looping.
    if (state?.terminated && restartCount > 0 && !ready)
      return { reason: 'CrashLoopBackOff', message };
  }
  return undefined;
}

function conditionProblem(object: ObjectWithStatus, { since }: Evidence): Problem {
  const failed = conditionsOf(object).find(
    ({ type, status, reason, lastTransitionTime }) =>
      status === (negativeConditions.test(type) ? 'True' : 'False') &&
      !ignoredConditions.test(type) &&
      reason !== undefined &&
      since(lastTransitionTime) >= minStuckMs,
  );
  return failed && { reason: failed.reason ?? '', message: failed.message ?? '' };
}

/** Returns the conditions. A custom resource may have any value in that field. */
const conditionsOf = ({ status }: ObjectWithStatus): readonly Condition[] =>
  Array.isArray(status?.conditions) ? status.conditions.filter(Boolean) : [];

/**
 * Returns the object's last event if it is a warning and the object is not in its desired state.
 */
function eventProblem(object: ObjectWithStatus, evidence: Evidence): Problem {
  const { type, reason = '', message = '' } = evidence.events.get(object.metadata.uid) ?? {};
  // Kubernetes reports an unprovisioned volume as a Normal event.
  const isWarning = type === 'Warning' || /^Failed|^ExternalProvisioning/.test(reason);
  return isWarning && isUnfinished(object, evidence) ? { reason, message } : undefined;
}

function isUnfinished(object: ObjectWithStatus, { since }: Evidence): boolean {
  const { kind, spec, status } = object;
  const conditions = conditionsOf(object);
  if (status?.phase === 'Running') {
    const ready = conditions.find(({ type }) => type === 'ContainersReady');
    return ready?.status === 'False' && since(ready.lastTransitionTime) >= minStuckMs;
  }
  if (kind === 'Job') return !status?.active && conditions.length === 0;
  const wanted = spec?.replicas ?? status?.desiredNumberScheduled ?? 0;
  const made = status?.replicas ?? status?.currentNumberScheduled ?? 0;
  return status?.phase === 'Pending' || made < wanted;
}

/** Detects a Service whose selector matches no Pod. Services have no condition for that. */
function selectorProblem({ kind, metadata, spec }: Service, { cluster }: Evidence): Problem {
  if (kind !== 'Service' || spec?.type === 'ExternalName') return undefined;
  const selector = spec?.selector ?? {};
  const pairs = Object.entries(selector);
  if (pairs.length === 0) return undefined;
  const pods = [...cluster.of<Pod>('Pod').values()];
  const isMatched = pods.some(
    ({ metadata: { namespace, labels } }) =>
      namespace === metadata.namespace && matchesPairs(selector, labels),
  );
  const message = pairs.map(([key, value]) => `${key}=${value}`).join(',');
  return isMatched ? undefined : { reason: 'NoPods', message };
}

/** Detects an Ingress or LoadBalancer without an address. With no controller, there is no event. */
function addressProblem(
  { kind, metadata, spec, status }: ObjectWithStatus,
  evidence: Evidence,
): Problem {
  const wantsOne = kind === 'Ingress' || (kind === 'Service' && spec?.type === 'LoadBalancer');
  if (!wantsOne || status?.loadBalancer?.ingress?.length) return undefined;
  const mayCome = kind === 'Ingress' && evidence.cluster.of('IngressClass').size > 0;
  if (mayCome && evidence.since(metadata.creationTimestamp) < addressMs) return undefined;
  return { reason: 'NoAddress', message: '' };
}
