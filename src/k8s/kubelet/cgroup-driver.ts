/**
 * A kubelet and a runtime that manage cgroups in two ways: when the kubelet next looks at a Pod, its
 * cgroup is not as it was made, so the Pod is stopped and begins again. containerd 2 tells the kubelet
 * its driver, and this cannot happen. Upstream: pkg/kubelet/kubelet.go (SyncPod, pcm.Exists).
 */
import type { ContainerRuntime } from '../../host/runtime/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import type { Alarms } from './alarms.ts';
import { timing } from './config.ts';
import { wait } from './task.ts';

const graceMs = 30_000;

/** Goes on for as long as the runtime does not tell its driver. */
export function* stopPodsWithoutCgroup(
  runtime: ContainerRuntime,
  driver: string,
  alarms: Alarms,
): Coroutine {
  const { site } = runtime.machine;
  while (runtime.untoldCgroupDriver !== undefined) {
    const old = [...runtime.sandboxes.values()].filter(
      ({ isReady, createdAt }) => isReady && site.clock - createdAt >= timing.resyncInterval,
    );
    for (const { id, config } of runtime.untoldCgroupDriver === driver ? [] : old) {
      for (const container of runtime.recordsOf(config.uid).containers) {
        if (container.state !== 'running') continue;
        yield* wait((done) => runtime.stopContainer(container.id, graceMs, done));
      }
      runtime.stopPodSandbox(id, () => undefined);
    }
    yield* alarms.sleep(site.random.between(1, timing.resyncInterval / 2), 'cgroups');
  }
}
