/** Removes a Pod's dead containers and sandboxes. Upstream: pkg/kubelet/kuberuntime/kuberuntime_gc.go. */
import type { Pod } from '../../api/types.gen.ts';
import type { Container, ContainerRuntime } from '../../host/runtime/index.ts';

/** Removes the init containers, which must run again in a new sandbox. */
export function purgeInitContainers(runtime: ContainerRuntime, pod: Pod): void {
  const names = new Set((pod.spec?.initContainers ?? []).map(({ name }) => name));
  if (names.size === 0) return;
  for (const { id, config } of runtime.recordsOf(pod.metadata.uid).containers) {
    if (names.has(config.name)) runtime.removeContainer(id);
  }
}

/** Keeps one dead container per name, and only the old sandboxes that still have containers. */
export function collectGarbage(runtime: ContainerRuntime, pod: Pod): void {
  const { containers, sandboxes } = runtime.recordsOf(pod.metadata.uid);
  if (containers.length > 1) {
    const dead = new Map<string, Container[]>();
    for (const container of containers) {
      if (container.state !== 'exited') continue;
      const { name } = container.config;
      const others = dead.get(name);
      if (others === undefined) dead.set(name, [container]);
      else others.push(container);
    }
    for (const runs of dead.values()) {
      for (const { id } of runs.slice(0, -1)) runtime.removeContainer(id);
    }
  }
  for (const sandbox of sandboxes.slice(0, -1)) {
    const isUsed = runtime
      .recordsOf(pod.metadata.uid)
      .containers.some((container) => container.sandbox === sandbox);
    if (!isUsed && !sandbox.isReady) runtime.removePodSandbox(sandbox.id);
  }
}
