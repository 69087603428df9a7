/**
 * The runtime's view of a Pod (upstream: kubecontainer.PodStatus), and the decision which
 * containers to start and kill (upstream: computePodActions in
 * pkg/kubelet/kuberuntime/kuberuntime_manager.go). Pure.
 *
 * Simplified (Pods): A sidecar (an init container with `restartPolicy: Always`) is not restarted
 * when you change its image.
 */
import { isSidecar, restartPolicyOf, restartsAfter } from '../../api/kinds/pod/queries.ts';
import type { Container as ContainerSpec, Pod } from '../../api/types.gen.ts';
import type { Container, PodRecords, Sandbox } from '../../host/runtime/index.ts';
import { resizeNeedsRestart } from './resize.ts';

export class PodView {
  /** Newest first. */
  readonly sandboxes: readonly Sandbox[];
  readonly containers: readonly Container[];

  constructor({ sandboxes, containers }: PodRecords) {
    this.sandboxes = sandboxes.length > 1 ? sandboxes.toReversed() : sandboxes;
    this.containers = containers.length > 1 ? containers.toReversed() : containers;
  }

  /** The newest run of a container. */
  find(name: string): Container | undefined {
    return this.containers.find(({ config }) => config.name === name);
  }

  /** The run before the newest one. */
  findPrevious(name: string): Container | undefined {
    let isSecond = false;
    return this.containers.find(({ config }) => {
      if (config.name !== name) return false;
      if (isSecond) return true;
      isSecond = true;
      return false;
    });
  }

  get sandbox(): Sandbox | undefined {
    return this.sandboxes[0];
  }

  get ip(): string | undefined {
    return this.sandbox?.ip;
  }

  /** Whether a new sandbox must be created: upstream's PodSandboxChanged. */
  get needsSandbox(): boolean {
    const ready = this.sandboxes.filter(({ isReady }) => isReady);
    return ready.length !== 1 || !(this.sandbox?.isReady ?? false);
  }
}

/** The probe results that `computePodActions` needs. */
export interface ProbeResults {
  /** Returns the probe that the container failed, if it is the startup or liveness probe. */
  failedProbe(containerId: string): 'liveness' | 'startup' | undefined;
  isStarted(container: Container): boolean;
}

export interface ContainerKill {
  readonly container: Container;
  readonly message: string;
  readonly reason: KillReason;
}

/** The probe that failed, or what changed in the spec: the image or the limits. */
type KillReason = 'liveness' | 'startup' | 'definition' | 'resize';

/** The actions of one sync, in this order. */
export interface PodActions {
  /** Whether to kill all containers and the sandbox. */
  readonly killsPod: boolean;
  readonly createsSandbox: boolean;
  readonly attempt: number;
  readonly kills: readonly ContainerKill[];
  /** The init containers to start now: the next one, or sidecars that exited. */
  readonly initStarts: readonly ContainerSpec[];
  readonly starts: readonly ContainerSpec[];
  /** Ephemeral containers that have not run yet; they run once. */
  readonly ephemeralStarts: readonly ContainerSpec[];
}

const noActions: PodActions = {
  killsPod: false,
  createsSandbox: false,
  attempt: 0,
  kills: [],
  initStarts: [],
  starts: [],
  ephemeralStarts: [],
};

export function computePodActions(pod: Pod, view: PodView, probes: ProbeResults): PodActions {
  if (view.needsSandbox) return newSandboxActions(pod, view);
  const init = initActions(pod, view, probes);
  const actions = init.isDone ? containerActions(pod, view, probes, init.actions) : init.actions;
  const added = ephemeralContainersOf(pod);
  if (added.length === 0) return actions;
  return { ...actions, ephemeralStarts: added.filter(({ name }) => view.find(name) === undefined) };
}

/** The containers that `kubectl debug` added. */
export const ephemeralContainersOf = ({ spec }: Pod): readonly ContainerSpec[] =>
  (spec?.ephemeralContainers ?? none) as readonly ContainerSpec[];

const none: readonly ContainerSpec[] = [];

/** Whether a container must be started, given its restart policy and its last exit. */
export function shouldRestart(pod: Pod, spec: ContainerSpec, last: Container | undefined): boolean {
  if (pod.metadata.deletionTimestamp !== undefined) return false;
  if (last === undefined || last.state === 'created') return true;
  if (last.state === 'running') return false;
  return restartsAfterRun(pod, spec, last);
}

/** A run that has not ended yet counts as killed. */
const restartsAfterRun = (pod: Pod, spec: ContainerSpec, run: Container): boolean =>
  restartsAfter(spec, pod.spec, run.end?.exitCode ?? 137);

function newSandboxActions(pod: Pod, view: PodView): PodActions {
  const { containers = [], initContainers = [], restartPolicy } = pod.spec ?? {};
  const attempt = view.sandbox === undefined ? 0 : view.sandbox.config.attempt + 1;
  const base = { ...noActions, killsPod: true, attempt };
  const runsOnce =
    restartPolicy === 'Never' && containers.every((one) => one.restartPolicy === undefined);
  if (runsOnce && attempt !== 0 && view.containers.length > 0) return base;
  const starts = containers.filter((spec) => {
    const last = view.find(spec.name);
    return last === undefined || restartsAfterRun(pod, spec, last);
  });
  if (starts.length === 0) return base;
  const [first] = initContainers;
  return first === undefined
    ? { ...base, createsSandbox: true, starts }
    : { ...base, createsSandbox: true, initStarts: [first] };
}

interface InitActions {
  readonly isDone: boolean;
  readonly actions: PodActions;
}

function initActions(pod: Pod, view: PodView, probes: ProbeResults): InitActions {
  const { containers = [], initContainers = [] } = pod.spec ?? {};
  const hasInitialized = containers.some(({ name }) => view.find(name) !== undefined);
  const initStarts: ContainerSpec[] = [];
  const kills: ContainerKill[] = [];
  const result = (isDone: boolean): InitActions => ({
    isDone,
    actions: { ...noActions, initStarts, kills },
  });
  for (const spec of initContainers) {
    const last = view.find(spec.name);
    if (isSidecar(spec)) {
      if (last?.state === 'running') {
        const failed = resizeNeedsRestart(last, spec, pod.spec)
          ? 'resize'
          : probes.failedProbe(last.id);
        if (failed !== undefined) kills.push(killFor(last, failed, true));
        if (!probes.isStarted(last) && !hasInitialized) return result(false);
        continue;
      }
      initStarts.push(spec);
      if (!hasInitialized) return result(false);
      continue;
    }
    if (hasInitialized) continue;
    if (last?.state === 'exited' && last.end?.exitCode === 0) continue;
    if (last?.state === 'running') return result(false);
    if (last?.state === 'exited' && !restartsAfterRun(pod, spec, last)) {
      return { isDone: false, actions: { ...noActions, killsPod: true } };
    }
    initStarts.push(spec);
    return result(false);
  }
  return result(true);
}

function containerActions(
  pod: Pod,
  view: PodView,
  probes: ProbeResults,
  before: PodActions,
): PodActions {
  const kills = [...before.kills];
  const starts: ContainerSpec[] = [];
  let kept = 0;
  for (const spec of pod.spec?.containers ?? []) {
    const last = view.find(spec.name);
    if (last?.state !== 'running') {
      if (shouldRestart(pod, spec, last)) starts.push(spec);
      continue;
    }
    const isResized = resizeNeedsRestart(last, spec, pod.spec);
    const isChanged = last.config.image !== spec.image || isResized;
    const failed = !isChanged ? probes.failedProbe(last.id) : isResized ? 'resize' : 'definition';
    if (failed === undefined) {
      kept += 1;
      continue;
    }
    const restarts = isChanged || restartPolicyOf(spec, pod.spec) !== 'Never';
    if (restarts) starts.push(spec);
    kills.push(killFor(last, failed, restarts));
  }
  if (kept === 0 && starts.length === 0) return { ...noActions, killsPod: true };
  return { ...before, kills, starts };
}

const killFor = (container: Container, reason: KillReason, restarts: boolean): ContainerKill => ({
  container,
  reason,
  message:
    `Container ${container.config.name} ` +
    (reason === 'resize'
      ? 'resize requires restart'
      : (reason === 'definition' ? 'definition changed' : `failed ${reason} probe`) +
        (restarts ? ', will be restarted' : '')),
});
