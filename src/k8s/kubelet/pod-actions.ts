/**
 * The runtime's view of a Pod, and the decision which containers to start and stop. Pure. The
 * rules are those of pkg/kubelet/kuberuntime/kuberuntime_manager.go.
 */
import {
  isPodTerminating,
  isSidecar,
  restartPolicyOf,
  restartsAfter,
} from '../../api/kinds/pod/queries.ts';
import type { Container as ContainerSpec, Pod } from '../../api/types.gen.ts';
import type { Container, ContainerExit, RuntimePod, Sandbox } from '../../host/runtime/index.ts';
import { resizeNeedsRestart } from './resize.ts';

export class PodView {
  /** Newest first. */
  readonly sandboxes: readonly Sandbox[];
  readonly containers: readonly Container[];

  constructor({ sandboxes, containers }: RuntimePod) {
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

/** The probe results that a sync needs. */
export interface ProbeResults {
  /** Returns the probe that the container failed, if it is the startup or liveness probe. */
  failedProbe(containerId: string): 'liveness' | 'startup' | undefined;
  isStarted(container: Container): boolean;
}

/** The containers that `kubectl debug` added. */
export const ephemeralContainersOf = ({ spec }: Pod): readonly ContainerSpec[] =>
  (spec?.ephemeralContainers ?? none) as readonly ContainerSpec[];

const none: readonly ContainerSpec[] = [];

/** Whether a container must be started, given its restart policy and its last exit. */
export function shouldRestart(pod: Pod, spec: ContainerSpec, last: Container | undefined): boolean {
  if (isPodTerminating(pod) || last?.state === 'running') return false;
  return last?.state === 'created' || !isFinished(pod, spec, last);
}

/** Whether the restart policy allows no run after this one. A run without an exit counts as killed. */
const isFinished = (pod: Pod, spec: ContainerSpec, run: Container | undefined): boolean =>
  run !== undefined && !restartsAfter(spec, pod.spec, run.end?.exitCode ?? 137);

const stopCauses = {
  resize: 'resize requires restart',
  definition: 'definition changed',
  liveness: 'failed liveness probe',
  startup: 'failed startup probe',
};

export type StopCause = keyof typeof stopCauses;

/** One step of a sync. After a failure, the sync goes on until the next `end if failed`. */
export type SyncStep =
  | {
      readonly do: 'stop';
      readonly run: Container;
      readonly cause: StopCause;
      readonly message: string;
    }
  | {
      readonly do: 'start';
      readonly spec: ContainerSpec;
      readonly lastExit: ContainerExit | undefined;
    }
  | { readonly do: 'create sandbox'; readonly attempt: number }
  | {
      readonly do:
        | 'report lost sandbox'
        | 'stop Pod'
        | 'purge init containers'
        | 'apply limits'
        | 'read pull Secrets'
        | 'end if failed';
    };

const stopPod: SyncStep = { do: 'stop Pod' };
const endIfFailed: SyncStep = { do: 'end if failed' };

/** The state of a Pod at the beginning of a sync. */
interface PodState {
  readonly pod: Pod;
  readonly view: PodView;
  readonly probes: ProbeResults;
}

/** Returns the steps that bring a Pod's containers in line with its spec. */
export const planSync = (state: PodState): readonly SyncStep[] =>
  state.view.needsSandbox ? planNewSandbox(state) : planWithinSandbox(state);

function planNewSandbox({ pod, view }: PodState): readonly SyncStep[] {
  const { containers, initContainers = none, restartPolicy } = pod.spec;
  const lost = view.sandbox;
  const unfinished = containers.filter((spec) => !isFinished(pod, spec, view.find(spec.name)));
  const runsOnce =
    restartPolicy === 'Never' && containers.every((spec) => spec.restartPolicy === undefined);
  const hasRun = lost !== undefined && view.containers.length > 0;
  if (unfinished.length === 0 || (runsOnce && hasRun)) return [stopPod];
  const first = initContainers.length > 0 ? initContainers.slice(0, 1) : unfinished;
  return [
    ...(lost ? [{ do: 'report lost sandbox' } as const] : []),
    stopPod,
    endIfFailed,
    { do: 'purge init containers' },
    { do: 'read pull Secrets' },
    { do: 'create sandbox', attempt: lost ? lost.config.attempt + 1 : 0 },
    endIfFailed,
    ...first.map((spec) => startStep(view, spec)),
  ];
}

function planWithinSandbox(state: PodState): readonly SyncStep[] {
  const { pod, view } = state;
  const { containers, initContainers = none } = pod.spec;
  const isInitialized = containers.some(({ name }) => view.find(name));
  const allInit = (isInitialized ? initContainers.filter(isSidecar) : initContainers).map((spec) =>
    (isSidecar(spec) ? classifySidecar : classifyInit)(state, spec),
  );
  const blocker = isInitialized ? undefined : allInit.find(({ blocks }) => blocks);
  const init = blocker ? allInit.slice(0, allInit.indexOf(blocker) + 1) : allInit;
  const regular = blocker ? [] : containers.map((spec) => classifyRegular(state, spec));
  // A Pod ends when the containers that it is waiting for will never run again.
  if ((blocker ? [blocker] : regular).every(({ next }) => next === 'end')) return [stopPod];
  const ephemeral = ephemeralContainersOf(pod).filter(({ name }) => !view.find(name));
  return [
    ...[...init, ...regular].flatMap((verdict) => stopSteps(view, verdict)),
    { do: 'apply limits' },
    { do: 'read pull Secrets' },
    ...ephemeral.map((spec) => startStep(view, spec)),
    ...init.filter(starts).flatMap(({ spec }) => [startStep(view, spec), endIfFailed]),
    ...regular.filter(starts).map(({ spec }) => startStep(view, spec)),
  ];
}

/** The needs of one container, regardless of the others. */
interface Verdict {
  readonly spec: ContainerSpec;
  readonly stopFor?: StopCause | undefined;
  /** Whether the container starts in this sync, waits for a later one, or will not run again. */
  readonly next: 'start' | 'wait' | 'end';
  /** Whether the containers after this one must wait while the Pod initializes. */
  readonly blocks?: boolean;
}

const starts = ({ next }: Verdict): boolean => next === 'start';

function classifyInit({ pod, view }: PodState, spec: ContainerSpec): Verdict {
  const run = view.find(spec.name);
  if (run?.state !== 'exited')
    return { spec, next: run?.state === 'running' ? 'wait' : 'start', blocks: true };
  if (run.end?.exitCode === 0) return { spec, next: 'end' };
  return { spec, next: isFinished(pod, spec, run) ? 'end' : 'start', blocks: true };
}

function classifySidecar({ pod, view, probes }: PodState, spec: ContainerSpec): Verdict {
  const run = view.find(spec.name);
  if (run?.state !== 'running') return { spec, next: 'start', blocks: true };
  if (run.config.image !== spec.image)
    return { spec, stopFor: 'definition', next: 'start', blocks: true };
  const stopFor = resizeNeedsRestart(run, spec, pod.spec) ? 'resize' : probes.failedProbe(run.id);
  return { spec, stopFor, next: 'wait', blocks: !probes.isStarted(run) };
}

function classifyRegular({ pod, view, probes }: PodState, spec: ContainerSpec): Verdict {
  const run = view.find(spec.name);
  if (run?.state !== 'running')
    return { spec, next: shouldRestart(pod, spec, run) ? 'start' : 'end' };
  if (resizeNeedsRestart(run, spec, pod.spec)) return { spec, stopFor: 'resize', next: 'start' };
  if (run.config.image !== spec.image) return { spec, stopFor: 'definition', next: 'start' };
  const stopFor = probes.failedProbe(run.id);
  if (stopFor === undefined) return { spec, next: 'wait' };
  return { spec, stopFor, next: restartPolicyOf(spec, pod.spec) === 'Never' ? 'end' : 'start' };
}

function stopSteps(view: PodView, { spec: { name }, stopFor: cause, next }: Verdict): SyncStep[] {
  const run = view.find(name);
  if (run === undefined || cause === undefined) return [];
  const outlook = cause === 'resize' || next === 'end' ? '' : ', will be restarted';
  return [{ do: 'stop', run, cause, message: `Container ${name} ${stopCauses[cause]}${outlook}` }];
}

function startStep({ containers }: PodView, spec: ContainerSpec): SyncStep {
  const exited = containers.find(
    ({ config, state }) => config.name === spec.name && state === 'exited',
  );
  return { do: 'start', spec, lastExit: exited?.end };
}
