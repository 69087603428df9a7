/** Turns requests and limits into the settings of a container's and a Pod's control group. */
import { allContainersOf, amountOf, podLimits, podRequests } from '../../api/kinds/pod/queries.ts';
import type { Container, Pod, PodSpec } from '../../api/types.gen.ts';
import type { ContainerConfig } from '../../host/runtime/index.ts';
import { type Started, startedWith } from '../../lib/corrections.ts';

type Resource = 'cpu' | 'memory';

/** A limit of zero is no limit. */
export const limitOf = (
  { resources }: Pick<Container, 'resources'>,
  name: Resource,
): number | undefined => amountOf(name, resources?.limits?.[name] ?? '0') || undefined;

/** Returns a container's request and limits. A limit that it does not set is the Pod's. */
export function containerSettings(
  { resources }: Container,
  pod: PodSpec,
): Pick<ContainerConfig, 'memoryLimitBytes' | 'cpuLimitMillis' | 'cpuRequestMillis'> {
  const { memory, cpu } = { ...pod.resources?.limits, ...resources?.limits };
  return {
    memoryLimitBytes: memory === undefined ? undefined : amountOf('memory', memory),
    cpuLimitMillis: cpu === undefined ? undefined : amountOf('cpu', cpu),
    cpuRequestMillis: amountOf('cpu', resources?.requests?.['cpu'] ?? '0'),
  };
}

/**
 * Returns the limit that the containers, the sandbox and the volumes in memory share. A Pod has one if
 * it states one, or if all its containers do.
 */
export function podMemoryLimit(pod: Pod, machine: Started): number | undefined {
  const isLimited = allContainersOf(pod.spec).every(
    (one) => limitOf(one, 'memory') ?? limitOf(pod.spec, 'memory'),
  );
  return isLimited && startedWith(machine, 'resourceModel') ? podLimits(pod)['memory'] : undefined;
}

export const podSettings = (
  pod: Pod,
  machine: Started,
): Pick<ContainerConfig, 'podMemoryLimitBytes' | 'podCpuLimitMillis' | 'podCpuRequestMillis'> => ({
  podMemoryLimitBytes: podMemoryLimit(pod, machine) ?? limitOf(pod.spec, 'memory'),
  podCpuLimitMillis: limitOf(pod.spec, 'cpu'),
  podCpuRequestMillis: podRequests(pod)['cpu'] ?? 0,
});
