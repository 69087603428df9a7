/**
 * One Pod on a hollow node: writes the status that `nextStatus` computes, and completes the Pod's
 * deletion. The Pod's status in the API is its only state, so a restart loses nothing.
 *
 * Simplified (Pods): On a hollow node, a Pod goes from Pending to Running in one step, after a
 * second. A deleted Pod is gone after a second, whatever its grace period. The node records Events
 * only for Pods that it rejects or whose image it cannot pull.
 */
import { isDeepEqual } from '../../api/equal.ts';
import { isPodFinished } from '../../api/kinds/pod/queries.ts';
import { keyOf } from '../../api/object.ts';
import type { Node, Pod, PodStatus } from '../../api/types.gen.ts';
import { type ApiRequest, isOk, objectPath, resources, releaseOf } from '../../k8s/client/index.ts';
import { admissionProblem, sysctlProblem } from '../../k8s/kubelet/admission.ts';
import { events } from '../../k8s/kubelet/events.ts';
import type { Json } from '../../lib/json.ts';
import { type HollowContext, retryMs } from './context.ts';
import { pullImage } from './images.ts';
import { allocatableAmounts } from './node-object.ts';
import { nextStatus, type StatusInputs } from './pod-status.ts';

/** The node of a Pod. */
export interface PodHost {
  readonly name: string;
  readonly isRunning: boolean;
  readonly object: Node | undefined;
  readonly pods: ReadonlyMap<string, HollowPod>;
  allocateIp(): string;
}

/** The time that containers take to start or to stop, in ms. */
const containerMs = 1_000;

export class HollowPod {
  private readonly context: HollowContext;
  private readonly node: PodHost;
  private pod: Pod;
  private ip: string | undefined;
  private isAdmitted: boolean;
  private timer: number | undefined;
  /** Whether containers are starting or stopping. A change to the Pod waits for that. */
  private isBusy = false;
  private pending: ApiRequest | undefined;
  /** The version that the last write returned. The watch delivers it again. */
  private writtenVersion: string | undefined;

  constructor(context: HollowContext, node: PodHost, pod: Pod) {
    this.context = context;
    this.node = node;
    this.pod = pod;
    this.ip = pod.status?.podIP;
    this.isAdmitted = pod.status?.startTime !== undefined;
  }

  /** The Pod's address, unless it has finished and so released it. */
  get ipInUse(): string | undefined {
    return isPodFinished(this.pod) ? undefined : this.ip;
  }

  /** Starts the Pod's containers, if its node is running. */
  resume(): void {
    if (!this.node.isRunning) return;
    this.syncAfter(containerMs);
    this.isBusy = true;
  }

  /** Stops all work, because the Pod is gone or its node is off. */
  stop(): void {
    this.context.timers.cancel(this.timer);
    // A request that was sent takes effect anyway, so only its response is ignored.
    this.pending = undefined;
  }

  /** Handles a new version of the Pod from the watch. */
  update(pod: Pod): void {
    const old = this.pod;
    this.pod = pod;
    if (this.isBusy || this.pending !== undefined || !this.node.isRunning) return;
    if (pod.metadata.resourceVersion === this.writtenVersion) return;
    if (pod.metadata.deletionTimestamp === old.metadata.deletionTimestamp) this.sync();
    else this.resume();
  }

  private sync(): void {
    const { pod } = this;
    this.isBusy = false;
    const { deletionTimestamp, deletionGracePeriodSeconds, finalizers = [] } = pod.metadata;
    const isDeleted = deletionTimestamp !== undefined;
    // Only a Pod that a finalizer keeps needs its final status: nobody could read another's.
    if (isDeleted && (finalizers.length === 0 || isPodFinished(pod))) {
      if (deletionGracePeriodSeconds !== 0) this.remove();
      return;
    }
    if (isPodFinished(pod)) return;
    const rejection = this.isAdmitted || isDeleted ? undefined : this.admit();
    if (rejection !== undefined) return this.write({ ...pod.status, ...rejection }, undefined);
    const { status, nextMs } = nextStatus(pod, this.inputs());
    if (!isDeepEqual(status, pod.status)) this.write(status, nextMs);
    else if (nextMs !== undefined) this.syncAfter(nextMs);
  }

  /** Makes the kubelet's checks. Returns the status of a rejected Pod. */
  private admit(): PodStatus | undefined {
    const { pod, node } = this;
    const others = [...node.pods.values()].filter((one) => one.isAdmitted).map((one) => one.pod);
    const object = node.object ?? ({ metadata: { name: node.name }, spec: {} } as Node);
    const problem =
      sysctlProblem(pod, []) ?? admissionProblem(pod, others, allocatableAmounts, object);
    this.isAdmitted = problem === undefined;
    if (problem === undefined) return undefined;
    const { reason, message } = problem;
    this.context.recorder.record(pod, events.warning(reason, message));
    return { phase: 'Failed', reason, message: `Pod was rejected: ${message}` };
  }

  private inputs(): StatusInputs {
    const { process, power, recorder } = this.context;
    const { machine, site } = process;
    const hostBootedAt = site.clock - (site.now - machine.bootedAt);
    return {
      release: releaseOf(process),
      now: site.clock,
      poweredOffAt: Math.max(power.poweredOffAt(this.node.name), hostBootedAt - containerMs),
      hostIp: machine.description.ip,
      allocateIp: () => (this.ip = this.node.allocateIp()),
      pull: (image) => pullImage(machine, image),
      recordEvent: (draft) => recorder.record(this.pod, draft),
    };
  }

  private write(status: PodStatus, nextMs: number | undefined): void {
    const { pod } = this;
    this.send(
      {
        method: 'PUT',
        path: objectPath(resources.Pod, keyOf(pod), 'status'),
        body: { ...pod, status } as unknown as Json,
        because: ['the hollow node {} reports the status of its Pod', this.node.name],
      },
      (written) => {
        // The watch may be faster than the response, and may have delivered a later change too.
        const isStale = versionOf(this.pod) <= versionOf(written);
        if (isStale) this.pod = written;
        this.writtenVersion = written.metadata.resourceVersion;
        if (!isStale || written.metadata.deletionTimestamp !== undefined) this.sync();
        else if (nextMs !== undefined) this.syncAfter(nextMs);
      },
    );
  }

  private remove(): void {
    const { pod } = this;
    const preconditions = { uid: pod.metadata.uid };
    this.send({
      method: 'DELETE',
      path: objectPath(resources.Pod, keyOf(pod)),
      body: { apiVersion: 'v1', kind: 'DeleteOptions', gracePeriodSeconds: 0, preconditions },
      because: ['all containers have stopped'],
    });
  }

  private send(request: ApiRequest, onSuccess?: (pod: Pod) => void): void {
    this.context.timers.cancel(this.timer);
    this.pending = request;
    this.context.client.request(request, (response) => {
      if (this.pending !== request) return;
      this.pending = undefined;
      if (isOk(response)) onSuccess?.(response.body as unknown as Pod);
      else this.syncAfter(response.status === 409 ? containerMs : retryMs);
    });
  }

  private syncAfter(ms: number): void {
    const { timers } = this.context;
    timers.cancel(this.timer);
    this.timer = timers.after(ms, 'sync Pod', () => this.sync());
  }
}

const versionOf = ({ metadata }: Pod): number => Number(metadata.resourceVersion);
