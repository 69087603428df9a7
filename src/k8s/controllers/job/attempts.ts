/**
 * Classifies each Pod of a Job as one attempt at its work. The rules are those of
 * pkg/controller/job (job_controller.go, pod_failure_policy.go, backoff_utils.go).
 */
import { isPodFinished, isPodTerminating, podCondition } from '../../../api/kinds/pod/queries.ts';
import { keyOf } from '../../../api/object.ts';
import type { ContainerStatus, Job, Pod, PodFailurePolicyRule } from '../../../api/types.gen.ts';
import { parseTime } from '../../../kernel/calendar.ts';

export const trackingFinalizer = 'batch.kubernetes.io/job-tracking';
export const completionIndexKey = 'batch.kubernetes.io/job-completion-index';

/** The annotations that hold the number of earlier attempts at an index, by their state. */
export const retryKeys = {
  failed: 'batch.kubernetes.io/job-index-failure-count',
  ignored: 'batch.kubernetes.io/job-index-ignored-failure-count',
} as const;

export const noIndex = -1;

export interface Attempt {
  readonly pod: Pod;
  /**
   * `ignored` is a failure that the podFailurePolicy does not count. `awaited` is a terminating Pod
   * whose result the Job waits for.
   */
  readonly state: 'active' | 'awaited' | 'succeeded' | 'failed' | 'ignored';
  readonly index: number;
  /** Whether the Pod still has the tracking finalizer. */
  readonly isTracked: boolean;
  /** Whether the result counts. In an Indexed Job, that needs a valid index. */
  readonly isCountable: boolean;
  /** The first rule of the podFailurePolicy that matches the failure. */
  readonly rule: RuleMatch | undefined;
}

interface RuleMatch {
  readonly action: string;
  readonly message: string;
}

export const isIndexed = ({ spec }: Job): boolean => spec.completionMode === 'Indexed';
export const retriesPerIndex = (job: Job): boolean =>
  isIndexed(job) && job.spec.backoffLimitPerIndex !== undefined;
export const isLost = ({ state }: Attempt): boolean => state === 'failed' || state === 'ignored';

export const earlierAttempts = ({ pod }: Attempt, state: keyof typeof retryKeys): number =>
  Number(pod.metadata.annotations?.[retryKeys[state]]) || 0;

/** Returns the position of an attempt among those at its index, starting at 1. */
export const attemptNumber = (attempt: Attempt): number =>
  earlierAttempts(attempt, 'failed') + earlierAttempts(attempt, 'ignored') + 1;

export function classifyAttempt(job: Job, pod: Pod): Attempt {
  const state = stateOf(job, pod);
  const rule = state === 'failed' ? matchRule(job, pod) : undefined;
  const index = isIndexed(job) ? indexOf(job, pod) : noIndex;
  return {
    pod,
    state: rule?.action === 'Ignore' ? 'ignored' : state,
    index,
    isTracked: pod.metadata.finalizers?.includes(trackingFinalizer) ?? false,
    isCountable: index !== noIndex || !isIndexed(job),
    rule,
  };
}

function stateOf({ spec }: Job, pod: Pod): Attempt['state'] {
  if (isPodFinished(pod)) return pod.status?.phase === 'Succeeded' ? 'succeeded' : 'failed';
  if (!isPodTerminating(pod)) return 'active';
  const policy = spec.podReplacementPolicy ?? (spec.podFailurePolicy && 'Failed');
  return policy === 'Failed' ? 'awaited' : 'failed';
}

const digits = /^\d+$/;

function indexOf({ spec }: Job, { metadata }: Pod): number {
  const text = metadata.annotations?.[completionIndexKey] ?? '';
  return digits.test(text) && Number(text) < (spec.completions ?? 0) ? Number(text) : noIndex;
}

export const containerStatusesOf = ({ status }: Pod): readonly ContainerStatus[] => [
  ...(status?.containerStatuses ?? []),
  ...(status?.initContainerStatuses ?? []),
];

const matchRule = ({ spec }: Job, pod: Pod): RuleMatch | undefined =>
  spec.podFailurePolicy?.rules?.flatMap((rule, position) =>
    causesUnder(rule, pod).map((cause) => ({
      action: rule.action,
      message: `${cause} matching ${rule.action} rule at index ${position}`,
    })),
  )[0];

/** Describes everything in a Pod's status that a rule matches. */
function causesUnder({ onExitCodes, onPodConditions }: PodFailurePolicyRule, pod: Pod): string[] {
  if (onExitCodes === undefined) {
    return (pod.status?.conditions ?? [])
      .filter(({ type, status }) =>
        onPodConditions?.some((wanted) => wanted.type === type && wanted.status === status),
      )
      .map(({ type }) => `Pod ${keyOf(pod)} has condition ${type}`);
  }
  const { containerName, operator, values } = onExitCodes;
  return containerStatusesOf(pod)
    .map(({ name, state }) => ({ name, code: state?.terminated?.exitCode ?? 0 }))
    .filter(({ name }) => name === (containerName ?? name))
    .filter(({ code }) => code !== 0 && values.includes(code) === (operator === 'In'))
    .map(
      ({ name, code }) => `Container ${name} for pod ${keyOf(pod)} failed with exit code ${code}`,
    );
}

/** Returns when the last container exited, or else the best estimate, in ms since 1970. */
export function endOf({ pod }: Attempt): number {
  const exits = (pod.status?.containerStatuses ?? []).map(
    ({ state }) => parseTime(state?.terminated?.finishedAt ?? '') ?? 0,
  );
  if (exits.length > 0 && Math.min(...exits) > 0) return Math.max(...exits);
  const ready = podCondition(pod, 'Ready');
  const unreadySince = ready?.status === 'False' ? ready.lastTransitionTime : undefined;
  if (unreadySince !== undefined) return parseTime(unreadySince) ?? 0;
  const { creationTimestamp, deletionTimestamp, deletionGracePeriodSeconds = 0 } = pod.metadata;
  // The deletionTimestamp is the end of the grace period, not its start.
  return (
    (parseTime(deletionTimestamp ?? creationTimestamp) ?? 0) - deletionGracePeriodSeconds * 1000
  );
}
