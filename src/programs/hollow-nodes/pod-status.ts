/**
 * Computes the next status of a Pod on a hollow node from its spec and its present status.
 *
 * Simplified (Pods): On a hollow node, no container runs. Commands, probes, hooks and volumes have no
 * effect, and missing ConfigMaps and Secrets go unnoticed. Init containers succeed at once. With the
 * restart policy Never or OnFailure, containers succeed after 5 seconds. The Pod's `status.message`
 * says so. Such a Pod has no logs and no metrics, and receives no traffic.
 */
import { isSidecar, restartsAfter } from '../../api/kinds/pod/queries.ts';
import type { Container, ContainerStatus, Pod, PodStatus } from '../../api/types.gen.ts';
import { hexIdFrom } from '../../host/kernel-facts/machine-id.ts';
import { type Image, imageIdOf, referenceOf } from '../../host/runtime/index.ts';
import type { EventDraft } from '../../k8s/client/index.ts';
import { podConditions } from '../../k8s/kubelet/conditions.ts';
import { events } from '../../k8s/kubelet/events.ts';
import { ephemeralContainersOf } from '../../k8s/kubelet/pod-actions.ts';
import { phaseOf, type StartFailure, observedSpecOf } from '../../k8s/kubelet/status.ts';
import { formatTime } from '../../kernel/calendar.ts';

/** The facts and services of the Pod's node. Times are in ms since 1970. */
export interface StatusInputs {
  readonly release: string;
  readonly now: number;
  /** Containers that started before this time were lost with the node's power. */
  readonly poweredOffAt: number;
  readonly hostIp: string;
  allocateIp(): string;
  pull(image: string): Image | StartFailure;
  recordEvent(draft: EventDraft): void;
}

export interface StatusStep {
  readonly status: PodStatus;
  /** The time until the status may change by itself. */
  readonly nextMs: number | undefined;
}

/** The run time of a container that is meant to end, in ms. */
const runMs = 5_000;
const firstBackOffMs = 10_000;
const maxBackOffMs = 300_000;

const note =
  'This Pod is on a hollow node. Its containers do not run: commands, probes and volumes have no ' +
  'effect, and it has no logs, traffic or metrics.';
const completionNote = `${note} It succeeds after ${runMs / 1000} seconds.`;
const deadlineMessage = 'Pod was active on the node longer than the specified deadline';

export const nextStatus = (pod: Pod, inputs: StatusInputs): StatusStep =>
  new StatusBuilder(pod, inputs).build();

/** Whether a container should run until it is stopped, end after `runMs`, or end at once. */
type Lifetime = 'serves' | 'completes' | 'initializes';

class StatusBuilder {
  private readonly pod: Pod;
  private readonly old: PodStatus;
  private readonly inputs: StatusInputs;
  private readonly time: string;
  private readonly ageMs: number;
  /** Whether all containers must stop: the Pod is deleted, is overdue, or has done its work. */
  private isStopping = false;
  private hasLostContainers = false;
  private nextMs: number | undefined;

  constructor(pod: Pod, inputs: StatusInputs) {
    this.pod = pod;
    this.old = pod.status ?? {};
    this.inputs = inputs;
    this.time = formatTime(inputs.now);
    const { startTime } = this.old;
    this.ageMs = startTime === undefined ? 0 : inputs.now - Date.parse(startTime);
  }

  build(): StatusStep {
    const { pod, old, inputs } = this;
    const { containers, hostNetwork } = pod.spec;
    const isOverdue = this.hasElapsed(this.ageMs, (pod.spec.activeDeadlineSeconds ?? NaN) * 1000);
    this.isStopping = isOverdue || pod.metadata.deletionTimestamp !== undefined;
    let initStatuses = this.initStatuses();
    const isInitialized = initStatuses.every(({ containerID }) => containerID !== undefined);
    const serves = (spec: Container): boolean => restartsAfter(spec, pod.spec, 0);
    const statuses = containers.map((spec, i) =>
      isInitialized
        ? this.advance(spec, old.containerStatuses?.[i], serves(spec) ? 'serves' : 'completes')
        : waiting(spec, { reason: 'PodInitializing' }),
    );
    let phase = phaseOf(pod, statuses, initStatuses, this.isStopping);
    if (isOverdue || (this.isStopping && phase === 'Pending')) phase = 'Failed';
    if (phase === 'Succeeded' || phase === 'Failed') {
      this.isStopping = true;
      initStatuses = initStatuses.map((one) => (one.state?.running ? this.end(one, 0) : one));
    }
    const added = ephemeralContainersOf(pod).map((spec, i) => {
      const { started: _, ...status } = this.advance(spec, old.ephemeralContainerStatuses?.[i]);
      return { ...status, ready: false };
    });
    const keptIp = this.hasLostContainers && !this.isStopping ? undefined : old.podIP;
    const ip = hostNetwork ? inputs.hostIp : (keptIp ?? inputs.allocateIp());
    const facts = {
      phase,
      statuses,
      initStatuses,
      hasNetwork: !this.isStopping,
      now: inputs.now,
      release: inputs.release,
    };
    const status: PodStatus = {
      ...old,
      conditions: podConditions(pod, old, facts),
      containerStatuses: statuses,
      ...observedSpecOf(pod, inputs.release),
      hostIP: inputs.hostIp,
      hostIPs: [{ ip: inputs.hostIp }],
      message: containers.some(serves) ? note : completionNote,
      phase,
      podIP: ip,
      podIPs: [{ ip }],
      startTime: old.startTime ?? this.time,
      ...(initStatuses.length > 0 && { initContainerStatuses: initStatuses }),
      ...(added.length > 0 && { ephemeralContainerStatuses: added }),
      ...(isOverdue && { reason: 'DeadlineExceeded', message: deadlineMessage }),
    };
    return { status, nextMs: this.isStopping ? undefined : this.nextMs };
  }

  /** Starts the init containers in order, up to the first whose image is missing. */
  private initStatuses(): ContainerStatus[] {
    let isBlocked = false;
    return (this.pod.spec.initContainers ?? []).map((spec, i) => {
      if (isBlocked) return waiting(spec, { reason: 'PodInitializing' });
      const lifetime = isSidecar(spec) ? 'serves' : 'initializes';
      const status = this.advance(spec, this.old.initContainerStatuses?.[i], lifetime);
      isBlocked = status.containerID === undefined;
      return status;
    });
  }

  private advance(
    spec: Container,
    old: ContainerStatus | undefined,
    lifetime: Lifetime = 'serves',
  ): ContainerStatus {
    if (old?.state?.terminated !== undefined) return old;
    if (old?.state?.running === undefined) {
      if (!this.isStopping) return this.start(spec, old, lifetime);
      return old ?? waiting(spec, { reason: 'ContainerCreating' });
    }
    const startedAt = Date.parse(old.state.running.startedAt ?? '');
    if (startedAt <= this.inputs.poweredOffAt) {
      this.hasLostContainers = true;
      const lost = this.end(old, 255);
      const isFinal = this.isStopping || !restartsAfter(spec, this.pod.spec, 255);
      return isFinal ? lost : this.start(spec, lost, lifetime);
    }
    if (this.isStopping) return this.end(old, lifetime === 'serves' ? 0 : 143);
    if (old.containerID !== this.idOf(spec, old.restartCount))
      return this.start(spec, this.end(old, 0), lifetime);
    const isDone = lifetime === 'completes' && this.hasElapsed(this.inputs.now - startedAt, runMs);
    return isDone ? this.end(old, 0) : { ...old, ...resourcesOf(spec) };
  }

  /** Starts a container. `old` is its status after its last run or its last failed pull. */
  private start(
    spec: Container,
    old: ContainerStatus | undefined,
    lifetime: Lifetime,
  ): ContainerStatus {
    const lastState = old?.state?.terminated ? old.state : (old?.lastState ?? {});
    const restartCount = old?.restartCount ?? 0;
    const image = this.inputs.pull(spec.image ?? '');
    if ('reason' in image)
      return { ...waiting(spec, this.pullFailure(spec, old, image)), lastState, restartCount };
    const attempt = restartCount + (lastState.terminated ? 1 : 0);
    const running: ContainerStatus = {
      ...resourcesOf(spec),
      containerID: this.idOf(spec, attempt),
      image: referenceOf(image),
      imageID: imageIdOf(image),
      lastState,
      name: spec.name,
      ready: true,
      restartCount: attempt,
      started: true,
      state: { running: { startedAt: this.time } },
    };
    if (lifetime === 'completes') this.wakeIn(runMs);
    return lifetime === 'initializes' ? { ...this.end(running, 0), ready: true } : running;
  }

  /** Reports the first failure as ErrImagePull, and later ones as ImagePullBackOff. */
  private pullFailure(
    { image = '' }: Container,
    old: ContainerStatus | undefined,
    failure: StartFailure,
  ): StartFailure {
    const before = old?.image === image ? old.state?.waiting?.reason : undefined;
    const { reason, message } = failure;
    if (reason === 'InvalidImageName') {
      if (before !== reason) this.inputs.recordEvent(events.warning('InspectFailed', message));
      return failure;
    }
    // Waiting for as long as the Pod has existed doubles the delay each time.
    this.wakeIn(Math.min(Math.max(this.ageMs, firstBackOffMs), maxBackOffMs));
    if (before !== 'ErrImagePull' && before !== 'ImagePullBackOff') {
      this.inputs.recordEvent(events.pullFailed(image, message));
      return failure;
    }
    const backOff = events.pullBackOff(image).message;
    return { reason: 'ImagePullBackOff', message: `${backOff}: ${reason}: ${message}` };
  }

  private end(status: ContainerStatus, exitCode: 0 | 143 | 255): ContainerStatus {
    const terminated = {
      containerID: status.containerID ?? '',
      exitCode,
      finishedAt: this.time,
      reason: { 0: 'Completed', 143: 'Error', 255: 'Unknown' }[exitCode],
      startedAt: status.state?.running?.startedAt ?? this.time,
    };
    return { ...status, ready: false, started: false, state: { terminated } };
  }

  /** Returns a container's id. It depends on the image, so it shows when the spec has a new one. */
  private idOf({ name, image }: Container, attempt: number): string {
    return `hollow://${hexIdFrom(`${this.pod.metadata.uid}/${name}/${attempt}/${image}`)}`;
  }

  /** Whether a time limit has passed. If it is still to come, the status changes then. */
  private hasElapsed(elapsedMs: number, limitMs: number): boolean {
    if (elapsedMs < limitMs) this.wakeIn(limitMs - elapsedMs);
    return elapsedMs >= limitMs;
  }

  private wakeIn(ms: number): void {
    this.nextMs = Math.min(ms, this.nextMs ?? ms);
  }
}

const waiting = (
  { name, image = '' }: Container,
  state: Partial<StartFailure>,
): ContainerStatus => ({
  image,
  imageID: '',
  lastState: {},
  name,
  ready: false,
  restartCount: 0,
  started: false,
  state: { waiting: state },
});

/** Reports the spec's resources as allocated, so that a resize takes effect at once. */
const resourcesOf = ({ resources = {} }: Container): Partial<ContainerStatus> =>
  resources.requests ? { allocatedResources: resources.requests, resources } : { resources };
