/**
 * What of the user's does not get on, and why: read off conditions, off containers that wait, and off
 * events. The cause is told, not what suffers from it.
 */
import type { ApiObject } from '../../api/object.ts';
import { matchesPairs } from '../../api/selectors.ts';
import type { Pod, Service } from '../../api/types.gen.ts';
import type { ClusterState } from '../../trace/cluster-state.ts';
import type { StuckObject } from '../protocol.ts';

/** Simulated: what lasts less long is on its way. */
const lastingMs = 10_000;
/** Controllers of Ingresses write addresses once a minute. */
const addressMs = 75_000;
const system = /^kube-/;

interface Condition {
  readonly type: string;
  readonly status: string;
  readonly reason?: string;
  readonly message?: string;
  readonly lastTransitionTime?: string;
}

/** What kinds have in common where they say how far they are. */
interface Reporting extends ApiObject {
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
  /** Simulated ms since a timestamp; not a number without one. */
  readonly since: (timestamp: string | undefined) => number;
  /** The last event of each object, by its uid. */
  readonly events: ReadonlyMap<string, CoreEvent>;
}

type Problem = Pick<StuckObject, 'reason' | 'message'> | undefined;

/** Conditions that say of others what those say better, and those that are neither good nor bad. */
const silent = /Ready|Available|Initialized|Limited|Suspended|Disruption|Resiz/;
/** Conditions that name a trouble; all others name what should be. */
const troubles = /Fail|Error|Remaining/;
/** Reasons of containers that wait as they should. */
const usual = new Set(['ContainerCreating', 'PodInitializing']);
/** A claim is what its Pod waits for, a Pod what its owner waits for; who leads to them comes last. */
const ranks: Readonly<Record<string, number>> = {
  PersistentVolumeClaim: -2,
  Pod: -1,
  Namespace: 1,
  Service: 2,
  Ingress: 3,
};

/** @param clock ms since 1970, as the cluster's clocks show them. */
export function stuckIn(cluster: ClusterState, clock: number): StuckObject | undefined {
  const since = (timestamp: string | undefined) => clock - Date.parse(timestamp ?? '');
  const evidence = { cluster, since, events: lastEvents(cluster) };
  const found: StuckObject[] = [];
  for (const object of cluster.objects.values()) {
    const { kind, metadata } = object;
    const { namespace = '', name, creationTimestamp } = metadata;
    const home = kind === 'Namespace' ? name : namespace;
    if (home === '' || system.test(home) || since(creationTimestamp) < lastingMs) continue;
    const problem = problemOf(object as Reporting, evidence);
    if (problem !== undefined) found.push({ kind, namespace, name, ...problem });
  }
  return found.toSorted((a, b) => (ranks[a.kind] ?? 0) - (ranks[b.kind] ?? 0))[0];
}

function lastEvents(cluster: ClusterState): ReadonlyMap<string, CoreEvent> {
  const events = [...cluster.of<CoreEvent>('Event').values()];
  const revision = ({ metadata }: CoreEvent) => Number(metadata.resourceVersion);
  const inOrder = events.toSorted((a, b) => revision(a) - revision(b));
  return new Map(inOrder.map((event) => [event.involvedObject.uid ?? '', event]));
}

function problemOf(object: Reporting, evidence: Evidence): Problem {
  if (object.metadata.deletionTimestamp !== undefined) return heldBack(object, evidence);
  return (
    waitingIn(object as Pod) ??
    failedIn(object, evidence) ??
    warnedOf(object, evidence) ??
    unmatched(object as Service, evidence) ??
    withoutAddress(object, evidence)
  );
}

function heldBack(object: Reporting, evidence: Evidence): Problem {
  const { deletionTimestamp, finalizers = [] } = object.metadata;
  // What belongs to it may have its half minute of grace.
  if (evidence.since(deletionTimestamp) < 30_000 + lastingMs) return undefined;
  if (finalizers.length === 0) return failedIn(object, evidence);
  return { reason: 'Finalizers', message: finalizers.join(', ') };
}

function waitingIn({ kind, status }: Pod): Problem {
  if (kind !== 'Pod' || status?.phase === 'Succeeded') return undefined;
  const all = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])];
  for (const { state, restartCount, ready } of all) {
    const { reason, message = '' } = state?.waiting ?? {};
    if (reason !== undefined && !usual.has(reason)) return { reason, message };
    // Between two back-offs it is no better.
    if (state?.terminated && restartCount > 0 && !ready)
      return { reason: 'CrashLoopBackOff', message };
  }
  return undefined;
}

function failedIn(object: Reporting, { since }: Evidence): Problem {
  const failed = conditionsOf(object).find(
    ({ type, status, reason, lastTransitionTime }) =>
      status === (troubles.test(type) ? 'True' : 'False') &&
      !silent.test(type) &&
      reason !== undefined &&
      since(lastTransitionTime) >= lastingMs,
  );
  return failed && { reason: failed.reason ?? '', message: failed.message ?? '' };
}

/** A custom resource may have anything there. */
const conditionsOf = ({ status }: Reporting): readonly Condition[] =>
  Array.isArray(status?.conditions) ? status.conditions.filter(Boolean) : [];

/** It is not what it should be, and the last that anybody has said of it is a complaint. */
function warnedOf(object: Reporting, evidence: Evidence): Problem {
  const { type, reason = '', message = '' } = evidence.events.get(object.metadata.uid) ?? {};
  // That no volume comes is no warning to Kubernetes.
  const isComplaint = type === 'Warning' || /^Failed|^ExternalProvisioning/.test(reason);
  return isComplaint && isUnfinished(object, evidence) ? { reason, message } : undefined;
}

function isUnfinished(object: Reporting, { since }: Evidence): boolean {
  const { kind, spec, status } = object;
  const conditions = conditionsOf(object);
  if (status?.phase === 'Running') {
    const ready = conditions.find(({ type }) => type === 'ContainersReady');
    return ready?.status === 'False' && since(ready.lastTransitionTime) >= lastingMs;
  }
  if (kind === 'Job') return !status?.active && conditions.length === 0;
  const wanted = spec?.replicas ?? status?.desiredNumberScheduled ?? 0;
  const made = status?.replicas ?? status?.currentNumberScheduled ?? 0;
  return status?.phase === 'Pending' || made < wanted;
}

/** A Service has no condition for it: nobody has the labels that it looks for. */
function unmatched({ kind, metadata, spec }: Service, { cluster }: Evidence): Problem {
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

/** Where no controller feels meant, nobody complains either. */
function withoutAddress({ kind, metadata, spec, status }: Reporting, evidence: Evidence): Problem {
  const wantsOne = kind === 'Ingress' || (kind === 'Service' && spec?.type === 'LoadBalancer');
  if (!wantsOne || status?.loadBalancer?.ingress?.length) return undefined;
  const mayCome = kind === 'Ingress' && evidence.cluster.of('IngressClass').size > 0;
  if (mayCome && evidence.since(metadata.creationTimestamp) < addressMs) return undefined;
  return { reason: 'NoAddress', message: '' };
}
