/** Tells whether a cluster may still recover by itself, and how long its back-offs can last. */
import type { ApiObject } from '../../api/object.ts';
import type { DaemonSet, Job, Node, Pod, ReplicaSet } from '../../api/types.gen.ts';
import type { Ms, TraceEntry } from '../../kernel/index.ts';
import type { ClusterState } from '../../trace/cluster-state.ts';

/**
 * Restarts, image pulls, mounts, the scheduler, evictions and the autoscaler wait for at most five
 * minutes. The rest is for Pods to start.
 */
export const backOffLimitMs: Ms = 7 * 60_000;
/** A Job's back-off grows to 600 s, and a controller's rate limit to 1,000 s. */
const controllerLimitMs: Ms = 18 * 60_000;
/** Covers DNS caches, the volume binder, and the kubelet's check of static Pods. */
const propagationMs: Ms = 35_000;
/** The kubelet updates a mounted ConfigMap or Secret within 90 s, and CoreDNS reloads within 45 s. */
const volumeSyncMs: Ms = 135_000;
/** Kubelets renew their Leases every 10 s. A longer silence means that the API server is down. */
const silenceMs: Ms = 15_000;

export class RecoveryTracker {
  private readonly cluster: ClusterState;
  private writtenAt: Ms | undefined;
  /** When the last known delay ends. */
  private dueAt: Ms = 0;

  constructor(cluster: ClusterState) {
    this.cluster = cluster;
  }

  /** For how long after the hand-in a back-off of this cluster can last. */
  get limitMs(): Ms {
    return [...this.cluster.objects.values()].some(lacksPods) ? controllerLimitMs : backOffLimitMs;
  }

  handleEntry({ at, record }: TraceEntry): void {
    if (record.type === 'unit' && typeof record['dueAt'] === 'number')
      this.delayUntil(record['dueAt'] + propagationMs);
    if (record.type !== 'write') return;
    this.writtenAt = at;
    const { kind } = record['object'] as ApiObject;
    if (kind === 'ConfigMap' || kind === 'Secret') this.delayUntil(at + volumeSyncMs);
    else if (kind === 'Pod' || kind === 'EndpointSlice') this.delayUntil(at + propagationMs);
  }

  /** Whether something is unfinished, or a change may not have arrived everywhere. */
  isRecovering(handedInAt: Ms, now: Ms): boolean {
    return (
      now < Math.max(this.dueAt, handedInAt + propagationMs) ||
      now - (this.writtenAt ?? now) > silenceMs ||
      [...this.cluster.objects.values()].some(isUnfinished)
    );
  }

  /** Returns the start times of the running containers that have been restarted. */
  restartTimes(epoch: number): Ms[] {
    return [...this.cluster.of<Pod>('Pod').values()]
      .flatMap(({ status }) => status?.containerStatuses ?? [])
      .flatMap(({ restartCount, state }) => (restartCount ? (state?.running?.startedAt ?? []) : []))
      .map((startedAt) => Date.parse(startedAt) - epoch);
  }

  private delayUntil(at: Ms): void {
    this.dueAt = Math.max(this.dueAt, at);
  }
}

function isUnfinished(object: ApiObject): boolean {
  if (object.metadata.deletionTimestamp !== undefined) return true;
  switch (object.kind) {
    case 'Pod': {
      const phase = (object as Pod).status?.phase;
      return phase !== 'Succeeded' && phase !== 'Failed' && !hasCondition(object as Pod, 'Ready');
    }
    case 'Node':
      return !hasCondition(object as Node, 'Ready');
    case 'Job':
      return isRunning(object as Job);
    case 'HorizontalPodAutoscaler':
      return true;
    default:
      return lacksPods(object);
  }
}

/** Whether a controller has yet to create Pods for this object, or to retry failed ones. */
function lacksPods(object: ApiObject): boolean {
  switch (object.kind) {
    case 'ReplicaSet':
    case 'StatefulSet': {
      const { spec, status } = object as ReplicaSet;
      return (status?.replicas ?? 0) < (spec?.replicas ?? 1);
    }
    case 'DaemonSet': {
      const { status } = object as DaemonSet;
      return (status?.currentNumberScheduled ?? 0) < (status?.desiredNumberScheduled ?? 0);
    }
    case 'Job': {
      const { active = 0, failed = 0 } = (object as Job).status ?? {};
      return isRunning(object as Job) && (active === 0 || failed > 0);
    }
    default:
      return false;
  }
}

const isRunning = (job: Job): boolean =>
  job.spec?.suspend !== true && !hasCondition(job, 'Complete') && !hasCondition(job, 'Failed');

const hasCondition = (object: Pod | Node | Job, wanted: string): boolean =>
  object.status?.conditions?.some(({ type, status }) => type === wanted && status === 'True') ===
  true;
