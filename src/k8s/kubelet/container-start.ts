/** Starts a container. The rules are those of pkg/kubelet/kuberuntime/kuberuntime_container.go. */
import type { Container as ContainerSpec, EphemeralContainer, Pod } from '../../api/types.gen.ts';
import type {
  Container,
  ContainerConfig,
  ContainerExit,
  RuntimeResult,
  Sandbox,
} from '../../host/runtime/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { formatGoDuration } from '../../lib/go/duration.ts';
import type { EventDraft } from '../client/event-recorder.ts';
import {
  containerConfig,
  oomScoreOf,
  verifyRunAsNonRoot,
  withSeccompDefault,
} from './container-config.ts';
import { collectGarbage } from './container-gc.ts';
import { stopContainer } from './container-stop.ts';
import { cpuSetConfig } from './cpu-manager.ts';
import { ContainerConfigError, makeEnvironmentVariables } from './environment.ts';
import { events, podText } from './events.ts';
import { runHook } from './hooks.ts';
import { pullImageVolumes } from './image-volumes.ts';
import { capacityOf } from './node-resources.ts';
import { PodView } from './pod-actions.ts';
import { isStandIn, standInConfig } from './stand-ins.ts';
import type { StartFailure } from './status.ts';
import { swapConfig } from './swap.ts';
import { type PodSyncState, recordFor, type SyncContext } from './sync-context.ts';
import { waitFor } from './task.ts';
import { podSettings } from './cgroup-settings.ts';

/** A stage of a start. Returns the input of the next stage, or undefined to end the try. */
type Stage<T> = Coroutine<T | undefined>;

/** One try to start a container. */
export class ContainerStart {
  private readonly kubelet: SyncContext;
  private readonly work: PodSyncState;
  private readonly pod: Pod;
  private readonly spec: ContainerSpec;
  private failure: StartFailure | undefined;

  constructor(kubelet: SyncContext, work: PodSyncState, spec: ContainerSpec) {
    this.kubelet = kubelet;
    this.work = work;
    this.pod = work.pod;
    this.spec = spec;
  }

  /** Runs the stages and updates `work.failures`. Returns whether the try succeeded. */
  *run(sandbox: Sandbox, lastExit: ContainerExit | undefined): Coroutine<boolean> {
    const isDue = lastExit === undefined || this.passBackOff(lastExit);
    const hasImages = isDue && (yield* this.fetchImages());
    const config = hasImages && (yield* this.prepare(sandbox));
    const created = config && (yield* this.create(sandbox, config));
    const started = created && (yield* this.start(created));
    if (started) yield* this.runPostStart(started);

    if (this.failure === undefined) this.work.failures.delete(this.spec.name);
    else this.work.failures.set(this.spec.name, this.failure);
    return this.failure === undefined;
  }

  /** Returns whether the restart delay is over. If so, the next delay is longer. */
  private passBackOff({ finishedAt }: ContainerExit): boolean {
    const { kubelet, pod } = this;
    const { name, image = '' } = this.spec;
    const { now, clock } = kubelet.machine.site;
    const key = `${pod.metadata.uid}/${name}/${image}`;
    const exitedAt = now - (clock - finishedAt);
    const delay = kubelet.restartBackOff.streakAt(key, exitedAt)?.delay;
    if (delay === undefined || now - exitedAt >= delay) {
      kubelet.restartBackOff.record(key, { at: exitedAt }, now);
      return true;
    }
    const message = `back-off ${formatGoDuration(delay)} restarting failed container=${name} pod=${podText(pod)}`;
    this.fail('CrashLoopBackOff', message, events.backOffRestart(name, pod));
    kubelet.traceBackOff(pod, name, exitedAt + delay, delay);
    return false;
  }

  private *fetchImages(): Stage<true> {
    const { kubelet, work, pod, spec } = this;
    const failure =
      (yield* pullImageVolumes(kubelet, work, spec)) ??
      (yield* kubelet.images.ensureImageExists(pod, spec, this.record, work.pullSecrets));
    if (failure)
      return this.fail(failure.reason, failure.message, events.startError(failure.reason));
    if (isStandIn(kubelet, spec)) this.record(events.standIn(spec.image ?? ''));
    return true;
  }

  private *prepare(sandbox: Sandbox): Stage<ContainerConfig> {
    const { runtime } = this.kubelet;
    const config = yield* configure(this.kubelet, this.work, sandbox, this.spec);
    if (typeof config === 'string') return this.fail('CreateContainerConfigError', config);
    // An earlier kubelet may have died while it started this container. If it runs, all is done.
    const leftover = new PodView(runtime.recordsOf(this.pod.metadata.uid)).find(this.spec.name);
    if (leftover?.state === 'running') return undefined;
    if (leftover?.state === 'created')
      yield* waitFor((done) => runtime.stopContainer(leftover.id, 0, done));
    return config;
  }

  private *create(sandbox: Sandbox, config: ContainerConfig): Stage<Container> {
    const { kubelet, spec } = this;
    const result = yield* waitFor<RuntimeResult<Container>>((done) =>
      kubelet.runtime.createContainer(sandbox.id, config, done),
    );
    if (!result.ok) return this.fail('CreateContainerError', result.error.message);
    this.work.attempts.set(spec.name, config.attempt + 1);
    this.record(events.created(spec.name, kubelet.config.version));
    return result.value;
  }

  private *start(run: Container): Stage<Container> {
    const { runtime, config } = this.kubelet;
    const result = yield* waitFor<RuntimeResult<Container>>((done) =>
      runtime.startContainer(run.id, done),
    );
    if (!result.ok) return this.fail('RunContainerError', result.error.message);
    this.record(events.started(this.spec.name, config.version));
    collectGarbage(runtime, this.pod);
    return run;
  }

  private *runPostStart(run: Container): Coroutine {
    const { kubelet, work, spec } = this;
    const hook = spec.lifecycle?.postStart;
    const message = hook && (yield* runHook(kubelet, work.pod, run, spec, hook));
    if (message === undefined) return;
    this.fail('PostStartHookError', message, events.postStartFailed());
    yield* stopContainer(kubelet, work, { run, message: 'FailedPostStartHook' });
  }

  private fail(
    reason: string,
    message: string,
    event: EventDraft = events.startError(message),
  ): undefined {
    this.failure = { reason, message };
    this.record(event);
  }

  private readonly record = (draft: EventDraft): void =>
    recordFor(this.kubelet, this.pod, this.spec.name, draft);
}

function* configure(
  kubelet: SyncContext,
  work: PodSyncState,
  sandbox: Sandbox,
  spec: ContainerSpec,
): Coroutine<ContainerConfig | string> {
  const { pod } = work;
  const last = new PodView(kubelet.runtime.recordsOf(pod.metadata.uid)).find(spec.name);
  const attempt =
    last === undefined ? (work.attempts.get(spec.name) ?? 0) : last.config.attempt + 1;
  const problem = verifyRunAsNonRoot(kubelet, pod, spec);
  if (problem !== undefined) return problem;
  const origins = isStandIn(kubelet, spec)
    ? { secretNames: new Set<string>(), importedFrom: new Map<string, string>() }
    : undefined;
  try {
    const env = yield* makeEnvironmentVariables(
      pod,
      spec,
      kubelet.environmentInputs(pod, sandbox.net?.ip ?? ''),
      origins,
    );
    const volumes = new Map([...(work.volumes ?? []), ...work.imageVolumes]);
    const oomScoreAdjust = oomScoreOf(pod, spec, capacityOf(kubelet.machine).memory);
    const config = {
      ...containerConfig(
        withSeccompDefault(pod, kubelet.config),
        spec,
        attempt,
        env,
        volumes,
        kubelet.disk,
      ),
      oomScoreAdjust,
      ...podSettings(pod, kubelet.machine),
      ...cpuSetConfig(kubelet, pod.metadata.uid, spec.name),
      ...swapConfig(kubelet, pod, spec),
      ...(origins && standInConfig(kubelet, pod, spec, origins)),
    };
    const pidNamespace = pidNamespaceOf(kubelet, pod, spec, sandbox);
    return pidNamespace === undefined ? config : { ...config, pidNamespace };
  } catch (error) {
    if (!(error instanceof ContainerConfigError)) throw error;
    kubelet.reader.refreshFor(pod);
    return error.message;
  }
}

/** Returns the PID namespace to join, if any: the host's, the Pod's or the debug target's. */
function pidNamespaceOf(
  kubelet: SyncContext,
  pod: Pod,
  spec: ContainerSpec,
  sandbox: Sandbox,
): string | undefined {
  if (pod.spec?.hostPID === true) return 'host';
  if (pod.spec?.shareProcessNamespace === true) return sandbox.id;
  const { targetContainerName: target } = spec as EphemeralContainer;
  if (target === undefined || target === '') return undefined;
  return new PodView(kubelet.runtime.recordsOf(pod.metadata.uid)).find(target)?.id;
}
