/**
 * podFailurePolicy and successPolicy: rules that fail or complete a Job early. Upstream:
 * pkg/controller/job (pod_failure_policy.go, success_policy.go).
 */
import type { ContainerStatus, Job, Pod, PodFailurePolicyRule } from '../../../api/types.gen.ts';
import { containsIndex, type Intervals, parseIntervals, countIndexes } from './intervals.ts';

export interface FailureMatch {
  readonly isCounted: boolean;
  readonly action?: string;
  /** The failure message, for the FailJob action. */
  readonly message?: string;
}

/** Applies the first rule that matches the Pod. If none does, the failure counts. */
export function matchFailurePolicy(job: Job, pod: Pod): FailureMatch {
  for (const [at, rule] of (job.spec.podFailurePolicy?.rules ?? []).entries()) {
    const why = reasonOf(rule, pod);
    if (why === undefined) continue;
    const { action } = rule;
    if (action !== 'FailJob') return { action, isCounted: action !== 'Ignore' };
    const message = `${why} matching ${action} rule at index ${at}`;
    return { action, isCounted: true, message };
  }
  return { isCounted: true };
}

function reasonOf(rule: PodFailurePolicyRule, pod: Pod): string | undefined {
  const { name, namespace } = pod.metadata;
  if (rule.onExitCodes !== undefined) {
    const status = matchingContainer(rule.onExitCodes, pod);
    return (
      status &&
      `Container ${status.name} for pod ${namespace}/${name} failed with exit code ` +
        `${status.state?.terminated?.exitCode}`
    );
  }
  const condition = (pod.status?.conditions ?? []).find(({ type, status }) =>
    rule.onPodConditions?.some((wanted) => wanted.type === type && wanted.status === status),
  );
  return condition && `Pod ${namespace}/${name} has condition ${condition.type}`;
}

function matchingContainer(
  { containerName, operator, values }: NonNullable<PodFailurePolicyRule['onExitCodes']>,
  { status }: Pod,
): ContainerStatus | undefined {
  const all = [...(status?.containerStatuses ?? []), ...(status?.initContainerStatuses ?? [])];
  return all.find(({ name, state }) => {
    if (containerName !== undefined && name !== containerName) return false;
    const code = state?.terminated?.exitCode ?? 0;
    if (code === 0) return false;
    return values.includes(code) === (operator === 'In');
  });
}

/** Returns a message such as `Matched rules at index 0` if the success policy is met. */
export function matchSuccessPolicy({ spec }: Job, succeeded: Intervals): string | undefined {
  const rules = spec.successPolicy?.rules ?? [];
  const at = rules.findIndex(({ succeededIndexes, succeededCount }) => {
    if (succeededIndexes === undefined) return countIndexes(succeeded) >= (succeededCount ?? 0);
    const wanted = parseIntervals(succeededIndexes, spec.completions ?? 0);
    const done = indexesOf(wanted).filter((index) => containsIndex(succeeded, index)).length;
    return done >= (succeededCount ?? countIndexes(wanted));
  });
  return at < 0 ? undefined : `Matched rules at index ${at}`;
}

const indexesOf = (intervals: Intervals): number[] =>
  intervals.flatMap(([first, last]) =>
    Array.from({ length: last - first + 1 }, (_, at) => first + at),
  );
