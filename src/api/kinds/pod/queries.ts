/** Pod predicates and resource totals for controllers, the scheduler and the kubelet. */
import { parseTime } from '../../../kernel/calendar.ts';
import { releaseHas } from '../../../lib/kubernetes/differences.ts';
import { quantityMillis, quantityValue } from '../../quantity.ts';
import type { Container, Pod, PodCondition, PodSpec, Volume } from '../../types.gen.ts';
import { type Arithmetic, type Side, applyPodLevel, peakAmounts } from './resource-formula.ts';

export type PodPhase = 'Pending' | 'Running' | 'Succeeded' | 'Failed' | 'Unknown';

/** Returns the phase. A Pod that has none yet counts as Pending. */
export const podPhase = (pod: Pod): PodPhase => (pod.status?.phase ?? 'Pending') as PodPhase;

/** Succeeded or Failed: no container will run again. */
export const isPodFinished = (pod: Pod): boolean => {
  const phase = pod.status?.phase;
  return phase === 'Succeeded' || phase === 'Failed';
};

export const isPodTerminating = (pod: Pod): boolean => pod.metadata.deletionTimestamp !== undefined;

/** Whether the Pod counts as a replica: neither finished nor terminating. */
export const isPodActive = (pod: Pod): boolean => !isPodFinished(pod) && !isPodTerminating(pod);

export function podCondition(pod: Pod, type: string): PodCondition | undefined {
  const conditions = pod.status?.conditions ?? [];
  // `find` is slow on frozen arrays, and controllers ask this for every Pod in every reconcile.
  for (let i = 0; i < conditions.length; i++)
    if (conditions[i]?.type === type) return conditions[i];
  return undefined;
}

/** Returns the `observedGeneration` that a component adds to a Pod's status or to a condition. */
export const observedGenerationOf = (
  { metadata: { generation } }: Pod,
  release: string,
): Pick<PodCondition, 'observedGeneration'> =>
  generation && releaseHas(release, 'PodObservedGenerationTracking')
    ? { observedGeneration: generation }
    : {};

export const isPodReady = (pod: Pod): boolean => podCondition(pod, 'Ready')?.status === 'True';

export const isPodScheduled = (pod: Pod): boolean => !!pod.spec?.nodeName;

/** Whether the Pod has been ready for at least `minReadySeconds` at `nowMs`. */
export function isPodAvailable(pod: Pod, minReadySeconds: number, nowMs: number): boolean {
  const ready = podCondition(pod, 'Ready');
  if (ready?.status !== 'True') return false;
  if (minReadySeconds === 0) return true;
  const since = parseTime(ready.lastTransitionTime ?? '');
  return since !== undefined && since + minReadySeconds * 1000 <= nowMs;
}

/** Whether an init container keeps running next to the regular containers. */
export const isSidecar = ({ restartPolicy }: Container): boolean => restartPolicy === 'Always';

/** Returns a container's own restart policy, or else the Pod's. */
export const restartPolicyOf = (container: Container, spec: PodSpec): string =>
  container.restartPolicy ?? spec.restartPolicy ?? 'Always';

/** Returns the action of the first restart rule that matches an exit code. */
export const ruleActionOf = (
  { restartPolicyRules }: Container,
  exitCode: number,
): string | undefined =>
  restartPolicyRules?.find(
    ({ exitCodes }) =>
      (exitCodes?.values ?? []).includes(exitCode) === (exitCodes?.operator === 'In'),
  )?.action;

/** Whether a container's rules or its restart policy restart it after this exit code. */
export function restartsAfter(container: Container, spec: PodSpec, exitCode: number): boolean {
  if (ruleActionOf(container, exitCode) !== undefined) return true;
  const policy = restartPolicyOf(container, spec);
  return policy === 'Always' || (policy !== 'Never' && exitCode !== 0);
}

/** Returns the init containers, then the regular ones. */
export const allContainersOf = ({ initContainers, containers }: PodSpec): readonly Container[] =>
  initContainers === undefined ? containers : [...initContainers, ...containers];

/** Returns the volumes that a container mounts, uses as a device, or reads variables from. The kubelet sets up no others. */
export function usedVolumesOf(spec: PodSpec): readonly Volume[] {
  const names = new Set<string | undefined>();
  for (const container of [...allContainersOf(spec), ...(spec.ephemeralContainers ?? [])]) {
    const { volumeMounts = [], volumeDevices = [], env = [] } = container;
    for (const { name } of [...volumeMounts, ...volumeDevices]) names.add(name);
    for (const { valueFrom } of env) names.add(valueFrom?.fileKeyRef?.volumeName);
  }
  return (spec.volumes ?? []).filter(({ name }) => names.has(name));
}

/**
 * Returns the groups of containers that run at the same time: first the regular containers with all
 * sidecars, then each init container with the sidecars before it.
 */
export function concurrentContainers(spec: PodSpec | undefined): readonly (readonly Container[])[] {
  const regular = spec?.containers ?? [];
  if (!spec?.initContainers) return [regular];
  const init = [...spec.initContainers];
  return [
    [...regular, ...init.filter(isSidecar)],
    ...init.map((one, i) => [...init.slice(0, i).filter(isSidecar), one]),
  ];
}

/** Whether a Pod has a request or a limit of its own, besides those of its containers. */
export const hasPodResources = (spec: PodSpec | undefined): boolean =>
  !!spec?.resources &&
  Object.keys({ ...spec.resources.requests, ...spec.resources.limits }).length > 0;

/** Amounts by resource name: CPU in millicores, everything else in whole units such as bytes. */
export type Amounts = Readonly<Record<string, number>>;

/**
 * Returns the resources that the scheduler reserves for a Pod: overhead plus the larger of the sum
 * over containers and sidecars, and the peak of any init container together with the sidecars
 * started before it. A Pod-level request replaces that of the containers.
 */
export const podRequests = (pod: Pod): Amounts => podAmounts(pod, 'requests');

/** Like `podRequests`, for limits. */
export const podLimits = (pod: Pod): Amounts => podAmounts(pod, 'limits');

function podAmounts({ spec }: Pod, side: Side): Amounts {
  const peaks = peakAmounts(numeric, concurrentContainers(spec), side);
  for (const { resources } of spec?.initContainers ?? []) {
    for (const name in resources?.[side]) peaks[name] = Math.max(0, peaks[name] ?? 0);
  }
  return applyPodLevel(numeric, peaks, spec, side);
}

/** Converts a quantity to the units of `Amounts`. */
export const amountOf = (resource: string, quantity: string): number =>
  resource === 'cpu' ? quantityMillis(quantity) : quantityValue(quantity);

const numeric: Arithmetic<number> = { read: amountOf, add: (a, b) => a + b, sizeOf: (n) => n };
