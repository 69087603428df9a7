/** The quota usage of Pods. The rules are those of pkg/quota/v1/evaluator/core/pods.go. */
import { parseTime } from '../../kernel/calendar.ts';
import { computeQos } from '../kinds/pod/qos.ts';
import { hasPodResources, isPodFinished } from '../kinds/pod/queries.ts';
import { podTotals } from '../kinds/pod/resource-totals.ts';
import { type Quantity, quantityOf } from '../quantity.ts';
import type { Pod } from '../types.gen.ts';
import type { Evaluator, ScopeRequirement } from './evaluator.ts';
import type { Resources } from './resource-lists.ts';

export const podEvaluator: Evaluator = {
  countsUpdates: false,
  matching: (names) => names.filter((name) => quotaNames.some((pattern) => pattern.test(name))),
  isInScope: (requirement, pod) =>
    scopes.get(requirement.scopeName)?.(pod as Pod, requirement) ?? false,
  missing: (bounded, pod) => describeUnstated(bounded, pod as Pod),
  usage: (pod, nowMs) =>
    isCharged(pod as Pod, nowMs) ? chargesOf(pod as Pod) : { 'count/pods': one },
};

const one = quantityOf(1);
const basicResources = ['cpu', 'memory', 'ephemeral-storage'];

/** The forms of the names under which a quota limits Pods. */
const quotaNames: readonly RegExp[] = [
  /^(count\/)?pods$/,
  /^(requests\.|limits\.)?(cpu|memory|ephemeral-storage)$/,
  /^(requests\.)?hugepages-/,
  /^requests\.(?!.*kubernetes\.io\/).*\//s,
];

function chargesOf({ spec }: Pod): Resources {
  const charges: Record<string, Quantity> = { 'count/pods': one, pods: one };
  for (const [name, amount] of Object.entries(podTotals(spec, 'requests'))) {
    const isBuiltIn = basicResources.includes(name) || name.startsWith('hugepages-');
    if (isBuiltIn) charges[name] = amount;
    if (isBuiltIn || name.includes('/')) charges[`requests.${name}`] = amount;
  }
  const limits = podTotals(spec, 'limits');
  for (const name of basicResources) if (limits[name]) charges[`limits.${name}`] = limits[name];
  return charges;
}

/** The quota names that oblige every container to state an amount. This is a legacy rule. */
const mandatoryAmounts = [
  ['cpu', 'requests', 'cpu'],
  ['limits.cpu', 'limits', 'cpu'],
  ['limits.memory', 'limits', 'memory'],
  ['memory', 'requests', 'memory'],
  ['requests.cpu', 'requests', 'cpu'],
  ['requests.memory', 'requests', 'memory'],
] as const;

function describeUnstated(bounded: readonly string[], { spec }: Pod): string | undefined {
  if (hasPodResources(spec)) return undefined;
  const containers = [...(spec?.containers ?? []), ...(spec?.initContainers ?? [])];
  const parts = mandatoryAmounts
    .filter(([quotaName]) => bounded.includes(quotaName))
    .flatMap(([quotaName, side, resource]) => {
      const names = containers
        .filter(({ resources }) => resources?.[side]?.[resource] === undefined)
        .map(({ name }) => name);
      return names.length === 0 ? [] : `${quotaName} for: ${names.sort().join(',')}`;
    });
  return parts.length === 0 ? undefined : `must specify ${parts.join('; ')}`;
}

const hasDeadline = ({ spec }: Pod): boolean => (spec?.activeDeadlineSeconds ?? -1) >= 0;

const affinityTermsOf = ({ spec }: Pod) =>
  [spec?.affinity?.podAffinity, spec?.affinity?.podAntiAffinity].flatMap((affinity) => [
    ...(affinity?.requiredDuringSchedulingIgnoredDuringExecution ?? []),
    ...(affinity?.preferredDuringSchedulingIgnoredDuringExecution ?? []).map(
      ({ podAffinityTerm }) => podAffinityTerm,
    ),
  ]);

const scopes = new Map<string, (pod: Pod, requirement: ScopeRequirement) => boolean>([
  ['Terminating', hasDeadline],
  ['NotTerminating', (pod) => !hasDeadline(pod)],
  ['BestEffort', (pod) => computeQos(pod) === 'BestEffort'],
  ['NotBestEffort', (pod) => computeQos(pod) !== 'BestEffort'],
  [
    'PriorityClass',
    ({ spec }, { operator, values }) =>
      isOfClass(spec?.priorityClassName ?? '', operator, values ?? []),
  ],
  [
    'CrossNamespacePodAffinity',
    (pod) => affinityTermsOf(pod).some((term) => term.namespaces?.length || term.namespaceSelector),
  ],
]);

/** Whether the Pod uses quota. Finished Pods and Pods past their deletion grace period do not. */
export function isCharged(pod: Pod, nowMs: number): boolean {
  if (isPodFinished(pod)) return false;
  const { deletionTimestamp, deletionGracePeriodSeconds } = pod.metadata;
  if (deletionTimestamp === undefined || deletionGracePeriodSeconds === undefined) return true;
  return nowMs <= (parseTime(deletionTimestamp) ?? 0) + deletionGracePeriodSeconds * 1000;
}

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
