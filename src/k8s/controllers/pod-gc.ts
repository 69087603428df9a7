/**
 * Deletes Pods that no kubelet will clean up: those on deleted or out-of-service nodes, terminating
 * Pods that were never bound, and the oldest finished Pods above a threshold. Upstream:
 * pkg/controller/podgc/gc_controller.go.
 */
import { isPodFinished } from '../../api/kinds/pod/queries.ts';
import { type ApiObject, keyOf } from '../../api/object.ts';
import type { Pod } from '../../api/types.gen.ts';
import { formatTime } from '../../kernel/calendar.ts';
import {
  type ControllerContext,
  type Reason,
  conditionPatch,
  objectPath,
  resources,
} from '../client/index.ts';
import { isOutOfService, readyCondition } from './node-lifecycle/taints.ts';
import type { StartController } from './options.ts';

const periodMs = 20_000;
const quarantineMs = 40_000;

export const podGc: StartController = (context, { terminatedPodThreshold }) =>
  new PodGc(context, terminatedPodThreshold).start();

class PodGc {
  private readonly context: ControllerContext;
  private readonly threshold: number;
  private readonly address: number;
  /** Since when a node has been missing, in simulated ms. */
  private readonly missing = new Map<string, number>();

  constructor(context: ControllerContext, threshold: number) {
    this.context = context;
    this.threshold = threshold;
    const { process } = context.client;
    this.address = process.site.register(this);
    process.onExit(() => process.site.unregister(this.address));
  }

  start(): void {
    for (const kind of ['Pod', 'Node'] as const) this.context.informers.of(kind);
    this.scheduleNextRound();
  }

  /** Called by the kernel only: one round. */
  receive(): void {
    this.scheduleNextRound();
    const { informers } = this.context;
    if (!informers.of('Pod').hasSynced || !informers.of('Node').hasSynced) return;
    const pods = informers.of('Pod').store.list();
    this.collectFinished(pods);
    this.collectOrphans(pods);
    for (const pod of pods) {
      const { name, deletionTimestamp } = pod.metadata;
      if (deletionTimestamp === undefined) continue;
      const { nodeName } = pod.spec;
      const why: Reason | undefined = !nodeName
        ? ['{} is being deleted and was never bound', name]
        : this.isOutOfService(nodeName)
          ? ['{} is being deleted and {} is out of service', name, nodeName]
          : undefined;
      if (why !== undefined) this.markFailed(pod, why, undefined, () => this.remove(pod, why));
    }
  }

  private scheduleNextRound(): void {
    this.context.client.process.site.after(periodMs, this.address, {});
  }

  private collectFinished(pods: readonly Pod[]): void {
    const finished = pods.filter(isPodFinished);
    const surplus = finished.length - this.threshold;
    if (this.threshold <= 0 || surplus <= 0) return;
    const oldest = finished.toSorted((a, b) => compareCreation(a, b)).slice(0, surplus);
    for (const pod of oldest) this.remove(pod, ['more than {} Pods have ended', this.threshold]);
  }

  /** Whether an administrator has tainted the unready node as out of service. */
  private isOutOfService(name: string): boolean {
    const node = this.context.informers.of('Node').store.get(name);
    return node !== undefined && readyCondition(node)?.status !== 'True' && isOutOfService(node);
  }

  /** Deletes the Pods of a missing node, after a quarantine and a check with the API server. */
  private collectOrphans(pods: readonly Pod[]): void {
    const { store } = this.context.informers.of('Node');
    const { now } = this.context.client.process.site;
    const names = new Set(pods.flatMap(({ spec }) => spec.nodeName || []));
    for (const name of this.missing.keys())
      if (store.get(name) || !names.has(name)) this.missing.delete(name);
    for (const name of names) {
      if (store.get(name) !== undefined) continue;
      const since = this.missing.get(name);
      if (since === undefined) this.missing.set(name, now);
      else if (now - since >= quarantineMs) this.deleteIfNodeGone(name);
    }
  }

  private deleteIfNodeGone(name: string): void {
    const { client, informers } = this.context;
    client.request({ method: 'GET', path: objectPath(resources.Node, name) }, ({ status }) => {
      if (status !== 404) return;
      for (const pod of informers.of('Pod').store.byIndex('onNode', name)) {
        const why: Reason = ['the node of {} is no more', pod.metadata.name];
        this.markFailed(pod, why, 'PodGC: node no longer exists', () => this.remove(pod, why));
      }
    });
  }

  /**
   * Marks a Pod as failed before it is deleted, for controllers that count Pods.
   *
   * @param disruption the message of its DisruptionTarget condition, if it gets one.
   */
  private markFailed(
    pod: Pod,
    because: Reason,
    disruption: string | undefined,
    then: () => void,
  ): void {
    if (isPodFinished(pod)) return then();
    const { client } = this.context;
    const conditions =
      disruption === undefined
        ? {}
        : conditionPatch(pod, {
            type: 'DisruptionTarget',
            status: 'True',
            reason: 'DeletionByPodGC',
            message: disruption,
            lastTransitionTime: formatTime(client.process.site.clock),
          });
    client.request(
      {
        method: 'PATCH',
        path: objectPath(resources.Pod, keyOf(pod), 'status'),
        headers: { 'content-type': 'application/strategic-merge-patch+json' },
        body: { status: { phase: 'Failed', ...conditions } },
        because,
      },
      then,
    );
  }

  private remove(pod: Pod, because: Reason): void {
    this.context.client.request(
      {
        method: 'DELETE',
        path: objectPath(resources.Pod, keyOf(pod)),
        body: { kind: 'DeleteOptions', apiVersion: 'v1', gracePeriodSeconds: 0 },
        because,
      },
      () => undefined,
    );
  }
}

const compareCreation = (a: ApiObject, b: ApiObject): number =>
  a.metadata.creationTimestamp < b.metadata.creationTimestamp
    ? -1
    : a.metadata.creationTimestamp > b.metadata.creationTimestamp
      ? 1
      : 0;
