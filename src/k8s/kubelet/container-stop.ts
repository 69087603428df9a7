/**
 * Stops containers and whole Pods within their grace periods. The rules are those of
 * pkg/kubelet/kuberuntime/kuberuntime_container.go.
 */
import type { Pod } from '../../api/types.gen.ts';
import { type Container, type RuntimeResult, rpcText } from '../../host/runtime/index.ts';
import { periodMs } from '../../host/runtime/resources/cpu-meter.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { goQuote } from '../../lib/go/text.ts';
import { timing } from './config.ts';
import { events, findContainer } from './events.ts';
import { runHook } from './hooks.ts';
import type { StopCause } from './pod-actions.ts';
import { aggregate } from './request-error.ts';
import { StopOrder } from './stop-order.ts';
import { type PodSyncState, recordFor, type SyncContext } from './sync-context.ts';
import { runAll, waitFor, waitForFirst } from './task.ts';
import { showNote } from '../../host/notes/not-simulated.ts';

interface StopRequest {
  readonly run: Container;
  /** The message of the Killing Event. */
  readonly message?: string;
  readonly cause?: StopCause;
  /** Overrides all other grace periods. */
  readonly graceSeconds?: number | undefined;
  /** Set if the whole Pod stops. */
  readonly order?: StopOrder;
}

/** The kubelet has decided to stop a container, or gives up waiting for its preStop hook. */
export type ContainerStopReport = {
  readonly type: 'container-stop';
  readonly step: 'begun' | 'hook-timed-out';
  readonly uid: string;
  readonly name: string;
  /** Undefined if the whole Pod stops. */
  readonly cause: StopCause | undefined;
  readonly runsHook: boolean;
  readonly signal: string;
  /** The time of the scheduling periods in which the container has reached its CPU limit. */
  readonly limitedMs: number;
};

type Stop = Coroutine<RuntimeResult<undefined>>;

function graceSecondsOf(pod: Pod, { run, cause, graceSeconds }: StopRequest): number {
  const spec = findContainer(pod, run.config.name);
  const probe = cause === 'liveness' || cause === 'startup' ? spec?.[`${cause}Probe`] : undefined;
  return (
    graceSeconds ??
    probe?.terminationGracePeriodSeconds ??
    (pod.metadata.deletionGracePeriodSeconds || pod.spec.terminationGracePeriodSeconds) ??
    30
  );
}

/** Stops one container. Its preStop hook, a sidecar's wait for its turn, and its process share the grace period. */
export function* stopContainer(
  kubelet: SyncContext,
  { pod, tasks }: PodSyncState,
  request: StopRequest,
): Stop {
  const { runtime, timers, machine } = kubelet;
  const { run, message, order } = request;
  const { name } = run.config;
  const spec = findContainer(pod, name);
  const graceMs = graceSecondsOf(pod, request) * 1000;
  const since = machine.site.now;
  recordFor(kubelet, pod, name, events.killing(message ?? `Stopping container ${name}`));
  const report = (step: ContainerStopReport['step']): void =>
    machine.site.report({
      type: 'container-stop',
      step,
      uid: pod.metadata.uid,
      name,
      cause: request.cause,
      runsHook: spec?.lifecycle?.preStop !== undefined && graceMs > 0,
      signal: run.image.stopSignal,
      limitedMs: run.cpu.statistics.throttledPeriods * periodMs,
    } satisfies ContainerStopReport);
  report('begun');
  yield* waitForFirst((proceed) => {
    if (spec?.lifecycle?.preStop === undefined || graceMs <= 0) return proceed();
    const deadline = timers.after(graceMs, `preStop ${pod.metadata.name}/${name}`, () => {
      report('hook-timed-out');
      proceed();
    });
    // The hook is a task of its own, because it goes on after the deadline.
    const hook = kubelet.run(runHook(kubelet, pod, run, spec, spec.lifecycle.preStop), (error) => {
      if (error !== undefined) recordFor(kubelet, pod, name, events.preStopFailed());
      timers.cancel(deadline);
      proceed();
    });
    tasks.push(hook);
  });
  const leftMs = (): number => graceMs - Math.floor((machine.site.now - since) / 1000) * 1000;
  yield* waitForFirst((proceed) => {
    if (!order?.mustWait(name) || leftMs() <= 0) return proceed();
    const deadline = timers.after(leftMs(), `sidecar ${pod.metadata.name}/${name}`, proceed);
    order.onTurn(name, () => {
      timers.cancel(deadline);
      proceed();
    });
  });
  const result = yield* waitFor<RuntimeResult<undefined>>((done) =>
    runtime.stopContainer(run.id, Math.max(timing.minimumGracePeriod, leftMs()), done),
  );
  order?.markEnded(name);
  return result;
}

/**
 * Stops all containers and the sandbox. On failure, records an Event and returns false.
 *
 * Simplified (Pods; note forceDelete): `kubectl delete --force` and `kubectl drain --grace-period=0` remove the Pod
 * object at once, but its containers still get `terminationGracePeriodSeconds` to stop, as with older
 * kubelets. A current kubelet kills them within seconds: use `--grace-period=1` for that.
 */
export function* killPod(
  kubelet: SyncContext,
  work: PodSyncState,
  graceSeconds: number | undefined,
): Coroutine<boolean> {
  const { runtime } = kubelet;
  const { pod } = work;
  const { containers, sandboxes } = runtime.recordsOf(pod.metadata.uid);
  const errors: string[] = [];
  function* collectError(action: string, target: string, stop: Stop): Coroutine {
    const result = yield* stop;
    if (result.ok) return;
    const error = goQuote(rpcText(result.error));
    errors.push(`failed to "${action}" for "${target}" with ${action}Error: ${error}`);
  }

  const running = containers.filter(({ state }) => state === 'running');
  const order = new StopOrder(
    pod.spec,
    running.map(({ config }) => config.name),
  );
  const stops = running.map((run) =>
    collectError(
      'KillContainer',
      run.config.name,
      stopContainer(kubelet, work, { run, graceSeconds, order }),
    ),
  );
  if (
    stops.length > 0 &&
    pod.metadata.deletionGracePeriodSeconds === 0 &&
    (graceSeconds ?? pod.spec.terminationGracePeriodSeconds ?? 0) * 1000 > timing.minimumGracePeriod
  )
    showNote(kubelet.machine, 'forceDelete');
  yield* runAll(stops, work.tasks);
  for (const { id, state } of sandboxes) {
    if (state === 'stopped' || state === 'failed') continue;
    const stop: Stop = waitFor((done) => runtime.stopPodSandbox(id, done));
    yield* collectError('KillPodSandbox', pod.metadata.uid, stop);
  }
  if (errors.length > 0) kubelet.recordEvent(pod, events.killFailed(aggregate(errors)));
  return errors.length === 0;
}
