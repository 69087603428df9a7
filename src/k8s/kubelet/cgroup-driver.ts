/**
 * Simulates a cgroup driver mismatch between the kubelet and the runtime: at the next sync a Pod's
 * cgroup is not as expected, so the Pod is stopped and restarted. containerd 2 reports its driver
 * to the kubelet, which prevents this. Upstream: pkg/kubelet/kubelet.go (SyncPod, pcm.Exists).
 */
import type { ContainerRuntime } from '../../host/runtime/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import type { DaemonTimers } from './daemon-timers.ts';
import { timing } from './config.ts';
import { waitFor } from './task.ts';

const graceMs = 30_000;

/** Runs for as long as the runtime does not report its cgroup driver. */
export function* stopPodsWithoutCgroup(
  runtime: ContainerRuntime,
  driver: string,
  timers: DaemonTimers,
): Coroutine {
  const { site } = runtime.machine;
  while (runtime.unreportedCgroupDriver !== undefined) {
    const old = [...runtime.sandboxes.values()].filter(
      ({ isReady, createdAt }) => isReady && site.clock - createdAt >= timing.resyncInterval,
    );
    for (const { id, config } of runtime.unreportedCgroupDriver === driver ? [] : old) {
      for (const container of runtime.recordsOf(config.uid).containers) {
        if (container.state !== 'running') continue;
        yield* waitFor((done) => runtime.stopContainer(container.id, graceMs, done));
      }
      runtime.stopPodSandbox(id, () => undefined);
    }
    yield* timers.sleep(
      site.randomFor('Pod sync').between(1, timing.resyncInterval / 2),
      'cgroups',
    );
  }
}
