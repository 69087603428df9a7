/**
 * The quota usage of Pods. Follows pkg/quota/v1/evaluator/core/pods.go and, for a Pod's totals,
 * component-helpers resource (PodRequests, PodLimits).
 */
import { computeQos } from '../kinds/pod/qos.ts';
import { hasPodResources, isPodFinished } from '../kinds/pod/queries.ts';
import { parseTime } from '../../kernel/calendar.ts';
import { type Quantity, quantityOf } from '../quantity.ts';
import type { Container, Pod, PodAffinityTerm } from '../types.gen.ts';
import { podTotals } from '../kinds/pod/resource-totals.ts';
import type { Evaluator, ScopeRequirement } from './evaluator.ts';
import { type Resources, readResources } from './resource-lists.ts';

const compute = ['cpu', 'memory', 'ephemeral-storage'];
const names = new Set([
  'count/pods',
  'pods',
  ...compute,
  ...compute.map((name) => `requests.${name}`),
  ...compute.map((name) => `limits.${name}`),
]);
/** If a quota limits one of these, every container must specify it (a legacy upstream rule). */
const requiredPerContainer = [
  'cpu',
  'limits.cpu',
  'limits.memory',
  'memory',
  'requests.cpu',
  'requests.memory',
];

export const podEvaluator: Evaluator = {
  countsUpdates: false,
  matching: (quotaNames) =>
    quotaNames.filter((name) => names.has(name) || isHuge(name) || isExtended(name)),
  isInScope: (requirement, object) => isInScope(requirement, object as Pod),
  missing: (bounded, object) => missing(bounded, object as Pod),
  usage: (object, nowMs) => usage(object as Pod, nowMs),
};

const isHuge = (name: string): boolean =>
  name.startsWith('hugepages-') || name.startsWith('requests.hugepages-');

/** Whether this is a quota's name for an extended resource: `requests.example.com/gpu`. */
const isExtended = (name: string): boolean =>
  name.startsWith('requests.') && name.includes('/') && !name.includes('kubernetes.io/');

function missing(bounded: readonly string[], { spec }: Pod): string | undefined {
  if (hasPodResources(spec)) return undefined;
  const wanted = requiredPerContainer.filter((name) => bounded.includes(name));
  const containers = [...(spec?.containers ?? []), ...(spec?.initContainers ?? [])];
  const parts = wanted.flatMap((name) => {
    const unspecified = containers.filter((container) => amountsOf(container)[name] === undefined);
    if (unspecified.length === 0) return [];
    return `${name} for: ${unspecified
      .map((one) => one.name)
      .sort()
      .join(',')}`;
  });
  return parts.length === 0 ? undefined : `must specify ${parts.join('; ')}`;
}

const amountsOf = ({ resources }: Container): Resources =>
  charged(readResources(resources?.requests), readResources(resources?.limits));

function usage(pod: Pod, nowMs: number): Resources {
  const count = { 'count/pods': quantityOf(1) };
  if (!isCharged(pod, nowMs)) return count;
  return { ...count, ...charged(podTotals(pod.spec, 'requests'), podTotals(pod.spec, 'limits')) };
}

/** Whether the Pod uses quota. Finished Pods and Pods past their deletion grace period do not. */
export function isCharged(pod: Pod, nowMs: number): boolean {
  if (isPodFinished(pod)) return false;
  const { deletionTimestamp, deletionGracePeriodSeconds } = pod.metadata;
  if (deletionTimestamp === undefined || deletionGracePeriodSeconds === undefined) return true;
  return nowMs <= (parseTime(deletionTimestamp) ?? 0) + deletionGracePeriodSeconds * 1000;
}

/** Lists the amounts under every resource name that a quota can use for them. */
function charged(requests: Resources, limits: Resources): Resources {
  const result: Record<string, Quantity> = { pods: quantityOf(1) };
  for (const name in requests) {
    const amount = requests[name] as Quantity;
    if (compute.includes(name) || name.startsWith('hugepages-')) result[name] = amount;
    if (compute.includes(name) || name.includes('/') || name.startsWith('hugepages-')) {
      result[`requests.${name}`] = amount;
    }
  }
  for (const name of compute) {
    const amount = limits[name];
    if (amount !== undefined) result[`limits.${name}`] = amount;
  }
  return result;
}

function isInScope({ scopeName, operator, values = [] }: ScopeRequirement, pod: Pod): boolean {
  switch (scopeName) {
    case 'Terminating':
      return hasDeadline(pod);
    case 'NotTerminating':
      return !hasDeadline(pod);
    case 'BestEffort':
      return computeQos(pod) === 'BestEffort';
    case 'NotBestEffort':
      return computeQos(pod) !== 'BestEffort';
    case 'PriorityClass':
      return isOfClass(pod.spec?.priorityClassName ?? '', operator, values);
    case 'CrossNamespacePodAffinity':
      return hasCrossNamespaceAffinity(pod);
    default:
      return false;
  }
}

const hasDeadline = ({ spec }: Pod): boolean => (spec?.activeDeadlineSeconds ?? -1) >= 0;

/** Whether the name of an object's class, which may be empty, meets a scope's requirement. */
export function isOfClass(name: string, operator: string, values: readonly string[]): boolean {
  switch (operator) {
    case 'In':
      return name !== '' && values.includes(name);
    case 'NotIn':
      return name === '' || !values.includes(name);
    case 'DoesNotExist':
      return name === '';
    default:
      return name !== '';
  }
}

/** Whether the Pod's affinity terms select Pods in other namespaces. */
function hasCrossNamespaceAffinity({ spec }: Pod): boolean {
  const { podAffinity, podAntiAffinity } = spec?.affinity ?? {};
  const terms = [podAffinity, podAntiAffinity].flatMap((each): readonly PodAffinityTerm[] => [
    ...(each?.requiredDuringSchedulingIgnoredDuringExecution ?? []),
    ...(each?.preferredDuringSchedulingIgnoredDuringExecution ?? []).map(
      ({ podAffinityTerm }) => podAffinityTerm,
    ),
  ]);
  return terms.some(
    ({ namespaces, namespaceSelector }) =>
      (namespaces?.length ?? 0) > 0 || (namespaceSelector ?? undefined) !== undefined,
  );
}
