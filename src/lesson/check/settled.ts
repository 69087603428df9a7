/**
 * Detects when a cluster has settled, so that nothing that a lesson can see will change by itself.
 */
import { type NodePool, totalSizeOf } from '../../api/node-pool.ts';
import { quantityValue } from '../../api/quantity.ts';
import type { ApiObject } from '../../api/object.ts';
import type { JsonObject } from '../../lib/json.ts';
import type { Container, PersistentVolumeClaim, Pod } from '../../api/types.gen.ts';
import type { Ms } from '../../kernel/index.ts';
import type { ClusterState } from '../../trace/cluster-state.ts';
import {
  apiEndpointMachine,
  clusterNamesOf,
  type WorldDefinition,
} from '../../world/definition.ts';
import { visitorTimeoutMs } from '../../lib/traffic/visitors.ts';
import { recentMs } from '../goals/visitors/visitor-tracker.ts';

/** How long nothing must change before the cluster counts as settled. */
export const quietMs: Ms = 5_000;

/** How long a change takes to leave the visitors' recent counts. */
export const visitorsQuietMs: Ms = visitorTimeoutMs + recentMs;

/** Kinds that are written all the time. */
const heartbeatKinds: ReadonlySet<string> = new Set([
  'Event',
  'Lease',
  'PodMetrics',
  'NodeMetrics',
]);

export const isHeartbeat = ({ kind }: ApiObject): boolean => heartbeatKinds.has(kind);

/**
 * Returns the time until which the cluster may still change; Infinity while work is in progress.
 */
export function busyUntil(state: ClusterState, epoch: number, world: WorldDefinition): Ms {
  let latest = 0;
  for (const name of world.clusters ? clusterNamesOf(world) : [undefined]) {
    const cluster = state.forCluster(name);
    const endpoint = apiEndpointMachine(world, name);
    // Without the control plane, nothing is written any more.
    const isOff = state.hardware.get(endpoint?.name ?? '')?.isOn === false;
    if (isOff && endpoint?.role === 'control-plane') continue;
    for (const object of cluster.objects.values()) {
      const end = endpoint?.isManaged
        ? Math.max(endOf(object, cluster, epoch), endAtProvider(object, epoch))
        : endpoint?.isStandalone
          ? endWithoutNodes(object, cluster, world)
          : endOf(object, cluster, epoch);
      latest = Math.max(latest, end);
      if (latest === Infinity) return latest;
    }
  }
  return latest;
}

/** In Karmada's API server no workload runs, and a Cluster follows its member's control plane. */
function endWithoutNodes(object: ApiObject, cluster: ClusterState, world: WorldDefinition): Ms {
  const { kind, metadata } = object;
  const member = kind === 'Cluster' ? apiEndpointMachine(world, metadata.name) : undefined;
  const isSettled = member === undefined || isNodeSettled(object, cluster, member.name);
  return isSettled && metadata.deletionTimestamp === undefined ? 0 : Infinity;
}

/** The autoscaler has seen a Pod without a node after this time. */
const autoscalerMs = 30_000;

/** Returns the time until which the provider may still work on an object. */
function endAtProvider(object: ApiObject, epoch: number): Ms {
  switch (object.kind) {
    case 'Pod':
      return (object as Pod).spec.nodeName === undefined
        ? Date.parse(object.metadata.creationTimestamp ?? '') - epoch + autoscalerMs
        : 0;
    case 'NodePool': {
      const { spec, status } = object as NodePool;
      const mayShrink = spec.autoscaling.enabled && totalSizeOf(spec) > spec.autoscaling.min;
      return status?.phase === 'Stable' && !mayShrink ? 0 : Infinity;
    }
    case 'PersistentVolumeClaim': {
      const { spec, status } = object as PersistentVolumeClaim;
      const wanted = quantityValue(spec.resources?.requests?.['storage'] ?? '0');
      return wanted > quantityValue(status?.capacity?.['storage'] ?? '1Ei') ? Infinity : 0;
    }
    default:
      return 0;
  }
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
    ({ type, status: value }) => (type === 'Complete' || type === 'Failed') && value === 'True',
  );

interface Condition {
  readonly type: string;
  readonly status: string;
}

function endOfPod({ metadata, spec, status }: Pod, cluster: ClusterState, epoch: number): Ms {
  const { nodeName } = spec;
  if (nodeName !== undefined && !isReachable(nodeName, cluster)) {
    // The Pod is evicted when its toleration expires, but no kubelet finishes the deletion.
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
  // System Pods started together with the cluster.
  if (metadata.namespace === 'kube-system' && states.every(({ ready }) => ready)) return 0;
  const startedAt = states.map(({ state }) => Date.parse(state?.running?.startedAt ?? '') - epoch);
  return (
    Math.max(0, ...startedAt.filter((at) => at > 0)) + Math.max(0, ...spec.containers.map(probedMs))
  );
}

/** Whether a waiting container will change soon. After three crashes it will keep crashing. */
const isUnderWay = (reason = '', restarts = 0): boolean =>
  /Creating|Initializing/.test(reason) || (reason === 'CrashLoopBackOff' && restarts < 3);

/** Returns how long after a container's start its probes can have reached their thresholds. */
export const probedMs = ({ startupProbe, readinessProbe, livenessProbe }: Container): Ms =>
  Math.max(
    ...[startupProbe, readinessProbe, livenessProbe].map((probe) => {
      if (probe === undefined) return 0;
      const { initialDelaySeconds = 0, periodSeconds = 10, failureThreshold = 3 } = probe;
      return 1_000 * (initialDelaySeconds + periodSeconds * failureThreshold);
    }),
  );

export function isReachable(machine: string, { hardware, hollowNodesOff }: ClusterState): boolean {
  if (hollowNodesOff.has(machine)) return false;
  const state = hardware.get(machine);
  return state === undefined || (state.isOn && !state.isCableCut);
}

/** Whether a Node's Ready condition matches the state of its machine. */
function isNodeSettled(
  object: ApiObject,
  cluster: ClusterState,
  machine = object.metadata.name,
): boolean {
  const { status } = object as unknown as { readonly status?: JsonObject };
  const conditions = (status?.['conditions'] ?? []) as unknown as readonly Condition[];
  const isReady = conditions.some(({ type, status: is }) => type === 'Ready' && is === 'True');
  return isReady === isReachable(machine, cluster);
}
