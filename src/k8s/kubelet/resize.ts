/**
 * In-place resizing: changes the requests and limits of running containers. Upstream:
 * pkg/kubelet/allocation, kuberuntime_manager.go (computePodResizeAction).
 *
 * Simplified (Pods): An in-place resize that fits on the node is applied at once.
 */
import { amountOf, isPodActive, podRequests } from '../../api/kinds/pod/queries.ts';
import { isDeepEqual } from '../../api/equal.ts';
import type { Container as ContainerSpec, Pod } from '../../api/types.gen.ts';
import type { Container, ContainerConfig } from '../../host/runtime/index.ts';

/** Why a resize has not been applied. */
export interface PendingResize {
  readonly reason: 'Deferred' | 'Infeasible';
  readonly message: string;
}

const resourcesIn = ({ spec }: Pod) => (spec?.containers ?? []).map(({ resources }) => resources);

export const hasResourceChange = (next: Pod, before: Pod): boolean =>
  next.spec !== before.spec && !isDeepEqual(resourcesIn(next), resourcesIn(before));

/** The new spec with the old resources. */
export const withResourcesOf = (next: Pod, before: Pod): Pod => ({
  ...next,
  spec: {
    ...next.spec,
    containers: next.spec.containers.map((container, i) => {
      const { resources: _, ...rest } = container;
      const old = before.spec.containers[i]?.resources;
      return old === undefined ? rest : { ...rest, resources: old };
    }),
  },
});

/**
 * Returns why the resize does not fit, or undefined.
 * @param others the other Pods on the node.
 */
export function resizeProblem(
  pod: Pod,
  others: readonly Pod[],
  allocatable: Readonly<Record<string, number>>,
): PendingResize | undefined {
  const requests: Readonly<Record<string, number>> = podRequests(pod);
  for (const name of ['cpu', 'memory']) {
    const requested = requests[name] ?? 0;
    const capacity = allocatable[name] ?? 0;
    if (requested > capacity) {
      const message = `Node didn't have enough capacity: ${name}, requested: ${requested}, capacity: ${capacity}`;
      return { reason: 'Infeasible', message };
    }
    const used = others
      .filter(isPodActive)
      .reduce((sum, other) => sum + (podRequests(other)[name] ?? 0), 0);
    if (used + requested > capacity) {
      const message = `Node didn't have enough resource: ${name}, requested: ${requested}, used: ${used}, capacity: ${capacity}`;
      return { reason: 'Deferred', message };
    }
  }
  return undefined;
}

export function limitsOf({
  resources,
}: ContainerSpec): Pick<ContainerConfig, 'memoryLimitBytes' | 'cpuLimitMillis'> {
  const { memory, cpu } = resources?.limits ?? {};
  return {
    memoryLimitBytes: memory === undefined ? undefined : amountOf('memory', memory),
    ...(cpu === undefined ? {} : { cpuLimitMillis: amountOf('cpu', cpu) }),
  };
}

/** Whether the container's resize policy requires a restart for a limit that has changed. */
export function resizeNeedsRestart({ config }: Container, spec: ContainerSpec): boolean {
  const limits = limitsOf(spec);
  const isChanged = {
    cpu: config.cpuLimitMillis !== limits.cpuLimitMillis,
    memory: config.memoryLimitBytes !== limits.memoryLimitBytes,
  };
  return (spec.resizePolicy ?? []).some(
    ({ resourceName, restartPolicy }) =>
      restartPolicy === 'RestartContainer' && isChanged[resourceName as 'cpu' | 'memory'],
  );
}
