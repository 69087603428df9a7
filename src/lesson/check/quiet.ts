/** Whether a cluster has come to rest: nothing in it will change by itself that a lesson could see. */
import type { ApiObject } from '../../api/object.ts';
import type { JsonObject } from '../../lib/json.ts';
import type { Container, Pod } from '../../api/types.gen.ts';
import type { Ms } from '../../kernel/index.ts';
import type { ClusterState } from '../../trace/cluster-state.ts';

/** So long nothing has to have changed before one can say that nothing will. */
export const quietMs: Ms = 5_000;

/** Written all the time, whatever happens. */
const restless: ReadonlySet<string> = new Set(['Event', 'Lease', 'PodMetrics', 'NodeMetrics']);

export const isHeartbeat = ({ kind }: ApiObject): boolean => restless.has(kind);

/** Until when something may still change by itself; Infinity while something is under way. */
export function busyUntil(cluster: ClusterState, epoch: number): Ms {
  // Nobody writes anything any more.
  if (cluster.hardware.get('control-plane')?.isOn === false) return 0;
  let latest = 0;
  for (const object of cluster.objects.values()) {
    latest = Math.max(latest, endOf(object, cluster, epoch));
    if (latest === Infinity) break;
  }
  return latest;
}

function endOf(object: ApiObject, cluster: ClusterState, epoch: number): Ms {
  const { kind, metadata } = object;
  const { spec, status } = object as unknown as Record<string, JsonObject | undefined>;
  switch (kind) {
    case 'Pod':
      return endOfPod(object as Pod, cluster, epoch);
    case 'Node':
      return isNodeSettled(object, cluster) ? 0 : Infinity;
    case 'Deployment':
    case 'StatefulSet':
    case 'DaemonSet':
      return metadata.generation === status?.['observedGeneration'] ? 0 : Infinity;
    case 'Job':
      return hasEnded(status) || spec?.['suspend'] === true ? 0 : Infinity;
    case 'CronJob':
      return spec?.['suspend'] === true ? 0 : Infinity;
    case 'HorizontalPodAutoscaler':
      return Infinity;
    default:
      return metadata.deletionTimestamp === undefined ? 0 : Infinity;
  }
}

const hasEnded = (status: JsonObject | undefined): boolean =>
  ((status?.['conditions'] ?? []) as unknown as readonly Condition[]).some(
    ({ type, status: isSo }) => (type === 'Complete' || type === 'Failed') && isSo === 'True',
  );

interface Condition {
  readonly type: string;
  readonly status: string;
}

function endOfPod({ metadata, spec, status }: Pod, cluster: ClusterState, epoch: number): Ms {
  const { nodeName } = spec;
  if (nodeName !== undefined && !isReachable(nodeName, cluster)) {
    // It is evicted when its toleration ends, and then nobody is there to end it.
    const isBound = metadata.ownerReferences?.some(({ kind }) => kind !== 'ReplicaSet') === true;
    return metadata.deletionTimestamp !== undefined || isBound ? 0 : Infinity;
  }
  if (metadata.deletionTimestamp !== undefined) return Infinity;
  if (nodeName === undefined) return 0;
  const states = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])];
  const waiting = states.filter(({ state }) => state?.waiting !== undefined);
  const isStuck = waiting.some(
    ({ state, restartCount }) => !isUnderWay(state?.waiting?.reason, restartCount),
  );
  if (!isStuck && (status?.phase === 'Pending' || waiting.length > 0)) return Infinity;
  // The cluster's own were started with it.
  if (metadata.namespace === 'kube-system' && states.every(({ ready }) => ready)) return 0;
  const startedAt = states.map(({ state }) => Date.parse(state?.running?.startedAt ?? '') - epoch);
  return (
    Math.max(0, ...startedAt.filter((at) => at > 0)) + Math.max(0, ...spec.containers.map(probedMs))
  );
}

/** Something follows soon; a program that has died thrice will die again. */
const isUnderWay = (reason = '', restarts = 0): boolean =>
  /Creating|Initializing/.test(reason) || (reason === 'CrashLoopBackOff' && restarts < 3);

/** Probes have had their say so long after a container's start. */
const probedMs = ({ startupProbe, readinessProbe, livenessProbe }: Container): Ms =>
  Math.max(
    ...[startupProbe, readinessProbe, livenessProbe].map((probe) => {
      if (probe === undefined) return 0;
      const { initialDelaySeconds = 0, periodSeconds = 10, failureThreshold = 3 } = probe;
      return 1_000 * (initialDelaySeconds + periodSeconds * failureThreshold);
    }),
  );

function isReachable(machine: string, { hardware }: ClusterState): boolean {
  const state = hardware.get(machine);
  return state === undefined || (state.isOn && !state.isCableCut);
}

/** Whether its conditions are what its machine is. */
function isNodeSettled(object: ApiObject, cluster: ClusterState): boolean {
  const { status } = object as unknown as { readonly status?: JsonObject };
  const conditions = (status?.['conditions'] ?? []) as unknown as readonly Condition[];
  const isReady = conditions.some(({ type, status: is }) => type === 'Ready' && is === 'True');
  return isReady === isReachable(object.metadata.name, cluster);
}
