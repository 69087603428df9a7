/**
 * A Pod worker: the statechart that decides when the Pod is synced, stopped and cleaned up, and the
 * coroutines that do the work. Upstream: pkg/kubelet/pod_workers.go, kubelet.go (SyncPod,
 * SyncTerminatingPod, SyncTerminatedPod).
 */
import { goQuote } from '../../lib/go/text.ts';
import type { Pod, PodCondition, PodStatus } from '../../api/types.gen.ts';
import { formatTime, parseTime } from '../../kernel/calendar.ts';
import { Actor, type Coroutine } from '../../kernel/index.ts';
import type { Reason } from '../client/reason.ts';
import { timing } from './config.ts';
import { events } from './events.ts';
import { hostIpOf } from './node-status.ts';
import { podWorkerChart, type podWorkerMachine, type PodWorkerEffect } from './pod-worker-chart.ts';
import type { PodQueue } from './pod-queue.ts';
import type { ProbeManager } from './prober.ts';
import { hasResourceChange, type PendingResize, withResourcesOf } from './resize.ts';
import type { RuntimeHealth } from './runtime-health.ts';
import type { StatusManager } from './status-manager.ts';
import { generatePodStatus, type StartFailure } from './status.ts';
import { killPod } from './container-stop.ts';
import type { PodSyncState, SyncContext } from './sync-context.ts';
import { mountVolumes, syncContainers, volumesToMount } from './sync.ts';
import type { Task } from './task.ts';
import { terminalStatusOf } from './terminal-status.ts';
import { PodView } from './pod-actions.ts';
import { isUpdatable, type MountedVolume } from './volumes.ts';
import { withoutNewerFields } from './newer-fields.ts';
import { recordResize } from './resize-events.ts';
import { mustRestartAll, removeAllContainers } from './restart-all.ts';
import { isDeepEqual } from '../../api/equal.ts';

/** The final reason and message of a Pod that was rejected or evicted. */
export interface Eviction {
  readonly reason: string;
  readonly message: string;
}

/** The result of a sync: the delay until the next one, or that the Pod has finished. */
type SyncResult = { readonly again: number } | 'finished';

const noVolumes: ReadonlyMap<string, MountedVolume> = new Map<string, MountedVolume>();

interface WorkerContext extends SyncContext {
  readonly queue: PodQueue;
  readonly probes: ProbeManager;
  readonly statuses: StatusManager;
  readonly health: RuntimeHealth;
  readonly mirrors: { ensure(worker: PodWorker): void };
  /** Why Pods without hostNetwork cannot start; undefined if they can. */
  readonly networkProblem: string | undefined;
  /** Returns why a Pod cannot be resized now, or undefined if it can. */
  resizeProblemOf(pod: Pod): PendingResize | undefined;
  /** Called when the Pod has terminated and is cleaned up. */
  onPodFinished(worker: PodWorker): void;
}

export class PodWorker {
  pod: Pod;
  readonly isStatic: boolean;
  /** The mirror Pod, for a static Pod. */
  mirror: Pod | undefined;
  eviction: Eviction | undefined;
  private readonly kubelet: WorkerContext;
  /** The desired Pod from its source. `pod` has the resources that are actually allocated. */
  private desired: Pod;
  private pendingResize: PendingResize | undefined;
  /** Whether the next sync completes a resize. */
  private isResizing = false;
  /** Whether termination has stopped all containers. */
  private hasStopped = false;
  private readonly actor: Actor<typeof podWorkerMachine>;
  private readonly work: PodSyncState;
  private task: Task | undefined;
  private graceSeconds: number | undefined;
  /** The DisruptionTarget condition of a Pod that was evicted for node pressure. */
  private disruption: PodCondition | undefined;
  /** Whether the last sync succeeded, and nothing has changed since. */
  private isNextSyncPeriodic = false;
  private mountDelay = 500;

  constructor(kubelet: WorkerContext, pod: Pod, isStatic: boolean, eviction: Eviction | undefined) {
    this.kubelet = kubelet;
    const known = withoutNewerFields(pod, kubelet.config.version);
    for (const note of known.notes)
      kubelet.recordEvent(pod, events.warning('KubeletTooOld', `kubarium: ${note}`));
    this.pod = known.pod;
    this.desired = known.pod;
    this.isStatic = isStatic;
    this.eviction = eviction;
    const self = () => this.pod;
    this.work = {
      get pod() {
        return self();
      },
      failures: new Map<string, StartFailure>(),
      attempts: new Map(),
      tasks: [],
      volumes: undefined,
      imageVolumes: new Map(),
      hasLiveVolumes: volumesToMount(pod).some(isUpdatable),
    };
    const { namespace = '', name } = pod.metadata;
    this.actor = new Actor(
      kubelet.machine.site,
      podWorkerChart,
      `pod ${namespace}/${name}`,
      undefined as never,
      this.perform,
    );
  }

  /** Starts the worker. Call it once, after the worker is registered under its Pod's UID. */
  start(): void {
    this.kubelet.probes.inherit(this.pod);
    const isOver = this.pod.metadata.deletionTimestamp !== undefined || this.eviction !== undefined;
    if (isOver) this.terminate();
    else this.kubelet.queue.run(this, () => this.actor.send({ type: 'begin' }));
  }

  get uid(): string {
    return this.pod.metadata.uid;
  }

  get isFinished(): boolean {
    return this.actor.isDone;
  }

  /** Whether the Pod is terminating or has terminated. */
  get isTerminating(): boolean {
    const { value } = this.actor;
    return value === 'terminating' || value === 'terminated' || value === 'finished';
  }

  /** The currently mounted volumes, by name. */
  get volumes(): ReadonlyMap<string, MountedVolume> {
    return this.work.volumes ?? noVolumes;
  }

  /** The simulated time of the next scheduled sync, in ms. */
  get dueAt(): number | undefined {
    return this.actor.value === 'waiting' ? [...this.actor.due.values()][0] : undefined;
  }

  /** Triggers a sync because the Pod's containers, probes or spec changed. */
  update(): void {
    // The first sync sees every change before it.
    if (this.isTerminating || this.actor.value === 'new') return;
    this.isNextSyncPeriodic = false;
    this.kubelet.queue.notify(this, () => this.actor.send({ type: 'update' }));
  }

  /** Accepts a new version of the Pod from its source. */
  setPod(pod: Pod, isChanged: boolean): void {
    const before = this.pod.metadata.deletionGracePeriodSeconds;
    // Annotating a Pod is the documented way to update its volumes at once.
    if (
      this.work.hasLiveVolumes &&
      !isDeepEqual(pod.metadata.annotations, this.desired.metadata.annotations)
    )
      this.kubelet.reader.refreshFor(pod);
    this.desired = withoutNewerFields(pod, this.kubelet.config.version).pod;
    this.allocate();
    if (pod.metadata.deletionTimestamp !== undefined) {
      const grace = pod.metadata.deletionGracePeriodSeconds ?? 30;
      // Zero counts as unset, so a forced deletion does not shorten the grace period.
      if (this.isTerminating && grace > 0 && grace < (before ?? Infinity))
        this.shortenGracePeriod(grace);
      else this.terminate();
    } else if (isChanged) {
      this.update();
    }
  }

  /** Applies a requested CPU or memory resize once the node has room for it. */
  private allocate(): void {
    const { kubelet, pod, desired } = this;
    const isResize = hasResourceChange(desired, pod);
    const problem = isResize ? kubelet.resizeProblemOf(desired) : undefined;
    if (problem === undefined && isResize) {
      this.isResizing = true;
      recordResize(kubelet, desired, 'Started');
    } else if (problem !== undefined && problem.message !== this.pendingResize?.message) {
      recordResize(kubelet, desired, problem.reason, problem.message);
    }
    this.pendingResize = problem;
    this.pod = problem === undefined ? desired : withResourcesOf(desired, pod);
  }

  /**
   * Starts termination.
   * @param graceSeconds overrides the Pod's own grace period.
   */
  terminate(graceSeconds?: number): void {
    if (this.isTerminating) return;
    this.graceSeconds = graceSeconds;
    this.actor.send({ type: 'terminate' });
  }

  /**
   * Evicts the Pod.
   * @param isDisruption whether the node is the cause, and not a limit of the Pod.
   */
  evict(message: string, graceSeconds: number, isDisruption: boolean): void {
    this.eviction = { reason: 'Evicted', message };
    this.kubelet.recordEvent(this.pod, events.warning('Evicted', message));
    if (isDisruption) {
      this.disruption = {
        lastProbeTime: null as never,
        lastTransitionTime: formatTime(this.kubelet.machine.site.clock),
        message,
        reason: 'TerminationByKubelet',
        status: 'True',
        type: 'DisruptionTarget',
      };
    }
    this.terminate(graceSeconds);
  }

  /** Cancels the worker's coroutines and timers when the kubelet stops. */
  stop(): void {
    this.cancelTasks();
    this.actor.stop();
  }

  /** Generates the Pod's current status and passes it to the status manager. */
  reportStatus(because: Reason): PodStatus {
    const { kubelet, pod, work } = this;
    const view = new PodView(kubelet.runtime.recordsOf(this.uid));
    const generated = generatePodStatus(pod, view, kubelet.statuses.get(this.uid) ?? pod.status, {
      release: kubelet.config.version,
      hostIp: hostIpOf(kubelet),
      now: kubelet.machine.site.clock,
      isTerminating: this.isTerminating,
      pendingResize: this.pendingResize,
      failureOf: (name) => work.failures.get(name),
      isStarted: (container) => kubelet.probes.isStarted(container),
      isReady: (container) => kubelet.probes.isReady(container),
    });
    const current = this.eviction === undefined ? generated : this.evicted(generated);
    const status = this.hasStopped ? terminalStatusOf(pod, current) : current;
    const written = this.delayTerminalPhase(status);
    kubelet.statuses.set(this.uid, this.isStatic ? this.mirror : pod, written, because);
    return status;
  }

  /** Delays a terminal phase while any container, usually a sidecar, still runs. */
  private delayTerminalPhase(status: PodStatus): PodStatus {
    const { kubelet, pod } = this;
    const old = kubelet.statuses.get(this.uid) ?? pod.status;
    if (!isFinal(status.phase) || isFinal(old?.phase)) return status;
    const statuses = [...(status.containerStatuses ?? []), ...(status.initContainerStatuses ?? [])];
    if (!statuses.some(({ state }) => state?.running !== undefined)) return status;
    const { reason: _, message: __, ...rest } = status;
    return {
      ...rest,
      conditions: status.conditions?.filter((one) => one !== this.disruption) ?? [],
      phase: old?.phase ?? 'Pending',
      ...(old?.reason === undefined ? {} : { reason: old.reason }),
      ...(old?.message === undefined ? {} : { message: old.message }),
    };
  }

  /** Marks the status as failed. A Pod that was rejected at admission has no container statuses. */
  private evicted(generated: PodStatus): PodStatus {
    const status = { ...generated, phase: 'Failed', ...this.eviction };
    const { disruption } = this;
    if (disruption !== undefined) {
      const others = status.conditions?.filter(({ type }) => type !== disruption.type) ?? [];
      status.conditions = [disruption, ...others];
    }
    if (this.kubelet.runtime.recordsOf(this.uid).containers.length > 0) return status;
    const { containerStatuses: _, initContainerStatuses: __, ...rest } = status;
    return rest;
  }

  private shortenGracePeriod(graceSeconds: number): void {
    // The grace period no longer matters once the containers have stopped.
    if (this.actor.value !== 'terminating') return;
    this.graceSeconds = graceSeconds;
    this.cancelTasks();
    this.actor.send({ type: 'hurry' });
  }

  private readonly perform = (effect: PodWorkerEffect): void => {
    switch (effect.type) {
      case 'sync':
        return this.kubelet.queue.run(
          this,
          () => this.kubelet.run(this.sync(), (outcome) => this.synced(outcome), this.trackTask),
          this.isNextSyncPeriodic,
        );
      case 'cancelSync':
        this.cancelTasks();
        return;
      case 'stopContainers':
        return this.kubelet.queue.run(this, () =>
          this.kubelet.run(
            this.stopContainers(),
            () => this.actor.send({ type: 'stopped' }),
            this.trackTask,
          ),
        );
      case 'cleanUp':
        this.kubelet.run(
          this.cleanUp(),
          () => this.actor.send({ type: 'cleaned' }),
          this.trackTask,
        );
        return;
      case 'tellFinished':
        this.kubelet.onPodFinished(this);
    }
  };

  private readonly trackTask = (task: Task): void => {
    this.task = task;
  };

  private synced(outcome: SyncResult): void {
    if (outcome === 'finished') this.terminate();
    else this.actor.send({ type: 'synced', againMs: outcome.again });
  }

  private cancelTasks(): void {
    this.kubelet.queue.remove(this);
    this.task?.cancel();
    for (const task of this.work.tasks.splice(0)) task.cancel();
  }

  private *sync(): Coroutine<SyncResult> {
    this.isNextSyncPeriodic = false;
    if (this.pendingResize !== undefined) this.allocate();
    const { kubelet, pod, work } = this;
    const random = kubelet.machine.site.randomFor('Pod sync', this.uid);
    if (kubelet.health.problem !== undefined) return { again: timing.runtimeStatusPeriod };
    const status = this.reportStatus(['the kubelet synced the Pod']);
    if (isFinal(status.phase)) return 'finished';
    const left = untilDeadline(pod, status, kubelet.machine.site.clock);
    if (left === 0) return this.failForDeadline();
    const problem = pod.spec?.hostNetwork ? undefined : kubelet.networkProblem;
    if (problem !== undefined) {
      kubelet.recordEvent(pod, events.networkNotReady(problem));
      return { again: random.jitter(1_000, 0.5) };
    }
    if (this.isStatic) kubelet.mirrors.ensure(this);
    if (!(yield* this.mount())) return { again: this.nextMountDelay() };
    if (mustRestartAll(kubelet, pod)) {
      kubelet.probes.remove(this.uid, kubelet.runtime.recordsOf(this.uid).containers);
      yield* removeAllContainers(kubelet, work);
      this.reportStatus(['all containers have stopped']);
      return { again: 1_000 };
    }
    kubelet.probes.update(pod, kubelet.runtime.recordsOf(this.uid).containers);
    const isSuccess = yield* syncContainers(kubelet, work);
    work.tasks.length = 0;
    if (this.isResizing) recordResize(kubelet, this.pod, 'Completed');
    this.isResizing = false;
    if (!isSuccess) {
      this.logFailures();
      const period = Math.min(timing.backOffPeriod, kubelet.config.maxRestartBackOffMs ?? Infinity);
      return { again: random.jitter(period, 0.5) };
    }
    const again = work.hasLiveVolumes ? random.jitter(timing.resyncInterval, 0.5) : Infinity;
    const retry = this.pendingResize === undefined ? Infinity : timing.resyncInterval;
    this.isNextSyncPeriodic = again < Math.min(left, retry) && !this.actor.context.isDirty;
    return { again: Math.min(again, left, retry) };
  }

  /** Fails a Pod that exceeded activeDeadlineSeconds. Upstream: pkg/kubelet/active_deadline.go. */
  private failForDeadline(): SyncResult {
    const message = 'Pod was active on the node longer than the specified deadline';
    this.eviction = { reason: 'DeadlineExceeded', message };
    this.kubelet.recordEvent(this.pod, events.deadlineExceeded(message));
    return 'finished';
  }

  private logFailures(): void {
    const { namespace = '', name, uid } = this.pod.metadata;
    for (const [container, { reason, message }] of this.work.failures) {
      const error = `failed to "StartContainer" for "${container}" with ${reason}: ${goQuote(message)}`;
      this.kubelet.log(
        'E',
        'pod_workers.go:1301',
        `"Error syncing pod, skipping" err=${goQuote(error)} pod="${namespace}/${name}" podUID="${uid}"`,
      );
    }
  }

  /** Mounts the volumes at the first sync, and again when their content may have changed. */
  private *mount(): Coroutine<boolean> {
    const { kubelet, work } = this;
    const isFirst = work.volumes === undefined;
    // An ephemeral container may mount a volume that no container has used before.
    if (!isFirst && work.pod.spec.ephemeralContainers !== undefined) {
      const wanted = volumesToMount(work.pod);
      work.hasLiveVolumes = wanted.some(isUpdatable);
      if (wanted.length > this.volumes.size) return yield* mountVolumes(kubelet, work);
    }
    if (!isFirst && !work.hasLiveVolumes) return true;
    const isRunning = kubelet.runtime.recordsOf(this.uid).containers.length > 0;
    if (isFirst && !isRunning) yield* kubelet.timers.sleep(timing.mountWait, 'mount volumes');
    // Mounted volumes stay mounted if their content cannot be refreshed.
    return (yield* mountVolumes(kubelet, work)) || !isFirst;
  }

  /** Upstream: goroutinemap's exponential back-off, half a second to two minutes. */
  private nextMountDelay(): number {
    const delay = this.mountDelay;
    this.mountDelay = Math.min(this.mountDelay * 2, 122_000);
    return delay;
  }

  private *stopContainers(): Coroutine {
    const { kubelet, work } = this;
    this.reportStatus(['the Pod is to end']);
    const { containers } = kubelet.runtime.recordsOf(this.uid);
    kubelet.probes.stopLivenessAndStartup(containers);
    while (!(yield* killPod(kubelet, work, this.graceSeconds))) {
      const delay = kubelet.machine.site
        .randomFor('Pod sync', this.uid)
        .jitter(timing.backOffPeriod, 0.5);
      yield* kubelet.timers.sleep(delay, 'kill again');
    }
    kubelet.probes.remove(this.uid, containers);
    this.hasStopped = true;
    this.reportStatus(['all containers have stopped']);
  }

  private *cleanUp(): Coroutine {
    const random = this.kubelet.machine.site.randomFor('Pod sync', this.uid);
    yield* this.kubelet.timers.sleep(random.between(100, 300), 'unmount volumes');
  }
}

const isFinal = (phase: string | undefined): boolean => phase === 'Succeeded' || phase === 'Failed';

/** Returns the ms until the Pod's deadline, or Infinity if it has none. */
function untilDeadline({ spec }: Pod, { startTime }: PodStatus, now: number): number {
  const seconds = spec?.activeDeadlineSeconds;
  if (seconds === undefined) return Infinity;
  return Math.max(0, (parseTime(startTime ?? '') ?? now) + seconds * 1000 - now);
}
