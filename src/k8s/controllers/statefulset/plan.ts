/**
 * Plans the next step of a StatefulSet: one Pod at a time and in order or, with Parallel, all at
 * once. Upstream: pkg/controller/statefulset/stateful_set_control.go (updateStatefulSet).
 */
import { isPodAvailable, isPodReady, isPodTerminating } from '../../../api/kinds/pod/queries.ts';
import { keyOf } from '../../../api/object.ts';
import type { Pod, PodTemplateSpec, StatefulSet } from '../../../api/types.gen.ts';
import { releaseHas } from '../../../lib/kubernetes/differences.ts';
import type { ObjectEvent, ReconcileView, ApiWrite, Reason } from '../../client/index.ts';
import { resolveIntOrPercent } from '../int-or-percent.ts';
import {
  ordinalOf,
  podNameOf,
  revisionOf,
  startOrdinalOf,
  statefulPod,
  withIdentity,
} from './identity.ts';
import { updateClaimOwners, hasStaleClaim } from './retention.ts';
import { createStatefulPod, deleteStatefulPod, updateStatefulPod } from './writes.ts';

/** The current and the update revision of a set. */
export interface Revisions {
  readonly current: string;
  readonly currentTemplate: PodTemplateSpec;
  readonly update: string;
}

export interface StatefulSetPlan {
  readonly writes: readonly ApiWrite[];
  readonly events: readonly ObjectEvent[];
}

/** The maximum number of new Pods per sync: upstream's MaxBatchSize. */
const maxBatchSize = 500;

/** An ordinal and its Pod, if it has one. */
interface Replica {
  readonly ordinal: number;
  readonly pod: Pod | undefined;
}

const isRunningAndReady = (pod: Pod | undefined): pod is Pod =>
  pod?.status?.phase === 'Running' && isPodReady(pod);
const isHealthy = (pod: Pod | undefined): boolean =>
  isRunningAndReady(pod) && !isPodTerminating(pod);

/** One sync of a StatefulSet: its Pods, and the writes planned so far. */
class StatefulSetSync {
  readonly writes: ApiWrite[] = [];
  readonly events: ObjectEvent[] = [];
  readonly replicas: readonly Replica[];
  readonly condemned: readonly Pod[];
  private readonly view: ReconcileView;
  private readonly set: StatefulSet;
  private readonly revisions: Revisions;
  private readonly isMonotonic: boolean;

  constructor(view: ReconcileView, set: StatefulSet, pods: readonly Pod[], revisions: Revisions) {
    this.view = view;
    this.set = set;
    this.revisions = revisions;
    this.isMonotonic = set.spec.podManagementPolicy !== 'Parallel';
    const byOrdinal = new Map(pods.map((pod) => [ordinalOf(set, pod), pod]));
    const start = startOrdinalOf(set);
    const end = start + (set.spec.replicas ?? 1);
    // `replicas` can be huge, so consider only the ordinals that this sync could reach.
    const length = Math.min(end - start, pods.length + maxBatchSize);
    this.replicas = Array.from({ length }, (_, at) => ({
      ordinal: start + at,
      pod: byOrdinal.get(start + at),
    }));
    this.condemned = pods
      .filter((pod) => ordinalOf(set, pod) < start || ordinalOf(set, pod) >= end)
      .toSorted((a, b) => ordinalOf(set, a) - ordinalOf(set, b));
  }

  /** Each step returns whether the next one may run. */
  run(): void {
    if (this.processReplicas() && this.processCondemned()) this.rollingUpdate();
  }

  /** Ensures that every ordinal has its Pod. */
  private processReplicas(): boolean {
    return (
      this.replicas.every((replica) => this.processReplica(replica)) && this.updateCondemnedClaims()
    );
  }

  private processReplica({ ordinal, pod }: Replica): boolean {
    const { set, view } = this;
    if (pod === undefined) {
      if (hasStaleClaim(view, set, podNameOf(set, ordinal))) return false;
      this.writes.push(...createStatefulPod(view, set, this.body(ordinal), !this.isMonotonic));
      return !this.isMonotonic;
    }
    const phase = pod.status?.phase;
    if (phase === 'Failed' || phase === 'Succeeded') return this.recreate(pod, phase);
    if (this.isMonotonic && !this.isAvailable(pod)) return false;
    const fixed = withIdentity(pod, ordinal);
    if (fixed !== undefined) this.writes.push(updateStatefulPod(this.view, set, fixed));
    this.writes.push(...updateClaimOwners(view, set, pod, false));
    return true;
  }

  private isAvailable(pod: Pod): boolean {
    return (
      isHealthy(pod) && isPodAvailable(pod, this.set.spec.minReadySeconds ?? 0, this.view.nowMs)
    );
  }

  /** Deletes a finished Pod. It is recreated once it is gone. */
  private recreate(pod: Pod, phase: 'Failed' | 'Succeeded'): false {
    if (isPodTerminating(pod)) return false;
    const { set } = this;
    const { name, namespace } = set.metadata;
    const isFailed = phase === 'Failed';
    this.events.push({
      about: set,
      draft: {
        type: isFailed ? 'Warning' : 'Normal',
        reason: isFailed ? 'RecreatingFailedPod' : 'RecreatingTerminatedPod',
        message:
          `StatefulSet ${namespace}/${name} is recreating ` +
          `${isFailed ? 'failed' : 'terminated'} Pod ${pod.metadata.name}`,
      },
    });
    this.writes.push(deleteStatefulPod(this.view, set, pod, ['{} has ended', pod.metadata.name]));
    return false;
  }

  /** Updates the owners of the claims of Pods that are being scaled away. */
  private updateCondemnedClaims(): true {
    for (const pod of this.condemned) {
      this.writes.push(...updateClaimOwners(this.view, this.set, pod, true));
    }
    return true;
  }

  private body(ordinal: number): object {
    const { set, revisions } = this;
    const { type, rollingUpdate } = set.spec.updateStrategy ?? {};
    const kept =
      rollingUpdate === undefined
        ? (set.status?.currentReplicas ?? 0)
        : (rollingUpdate.partition ?? 0);
    const isOld = type !== 'OnDelete' && ordinal < startOrdinalOf(set) + kept;
    return isOld
      ? statefulPod(set, revisions.currentTemplate, ordinal, revisions.current)
      : statefulPod(set, set.spec.template, ordinal, revisions.update);
  }

  /** Deletes the Pods beyond the desired replicas, highest ordinal first. */
  private processCondemned(): boolean {
    const all = [...this.replicas.map(({ pod }) => pod), ...this.condemned];
    const firstUnhealthy = all.find((pod) => !isHealthy(pod));
    const { set } = this;
    for (const pod of this.condemned.toReversed()) {
      if (isPodTerminating(pod)) {
        if (this.isMonotonic) return false;
        continue;
      }
      if (this.isMonotonic && !this.isAvailable(pod) && pod !== firstUnhealthy) return false;
      const wanted = set.spec.replicas ?? 1;
      this.writes.push(
        deleteStatefulPod(this.view, set, pod, ['{} wants {} replicas', keyOf(set), wanted]),
      );
      if (this.isMonotonic) return false;
    }
    return true;
  }

  /** Deletes outdated Pods, highest ordinal first. They are recreated from the new template. */
  private rollingUpdate(): void {
    const { type, rollingUpdate } = this.set.spec.updateStrategy ?? {};
    if (type === 'OnDelete') return;
    const targets = this.replicas
      .slice(rollingUpdate?.partition ?? 0)
      .toReversed()
      .map(({ pod }) => pod);
    if (releaseHas(this.view.release, 'MaxUnavailableStatefulSet'))
      return this.replaceUpTo(rollingUpdate?.maxUnavailable, targets);
    for (const pod of targets) {
      if (pod !== undefined && this.isOutdated(pod)) return this.replace(pod);
      if (!isHealthy(pod)) return;
    }
  }

  /** Replaces as many Pods as `maxUnavailable` allows. One that is already unavailable is free. */
  private replaceUpTo(
    maxUnavailable: number | string | undefined,
    targets: readonly (Pod | undefined)[],
  ): void {
    const most = Math.max(
      1,
      resolveIntOrPercent(maxUnavailable, this.set.spec.replicas ?? 1, Math.floor),
    );
    let unavailable = this.replicas.filter(({ pod }) => !pod || !this.isAvailable(pod)).length;
    for (const pod of targets) {
      if (pod === undefined || !this.isOutdated(pod)) continue;
      if (this.isAvailable(pod)) {
        if (unavailable >= most) continue;
        unavailable += 1;
      }
      this.replace(pod);
    }
  }

  private isOutdated(pod: Pod): boolean {
    return revisionOf(pod) !== this.revisions.update && !isPodTerminating(pod);
  }

  private replace(pod: Pod): void {
    const { set } = this;
    const because: Reason = [
      '{} is of an old template of {}',
      pod.metadata.name,
      set.metadata.name,
    ];
    this.writes.push(deleteStatefulPod(this.view, set, pod, because));
  }
}

/** @param pods all Pods that the set owns. */
export function planStatefulSet(
  view: ReconcileView,
  set: StatefulSet,
  pods: readonly Pod[],
  revisions: Revisions,
): StatefulSetPlan {
  const sync = new StatefulSetSync(view, set, pods, revisions);
  sync.run();
  return { writes: sync.writes, events: sync.events };
}
