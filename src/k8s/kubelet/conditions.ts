/**
 * The conditions of a Pod that the kubelet owns. Pure.
 * Upstream: pkg/kubelet/status/generate.go and status_manager.go (updateLastTransitionTime).
 */
import { formatTime } from '../../kernel/calendar.ts';
import { isSidecar, observedGenerationOf } from '../../api/kinds/pod/queries.ts';
import type { ContainerStatus, Pod, PodCondition, PodStatus } from '../../api/types.gen.ts';
import type { PendingResize } from './resize.ts';

export interface ConditionInputs {
  readonly release: string;
  readonly phase: string;
  readonly statuses: readonly ContainerStatus[];
  readonly initStatuses: readonly ContainerStatus[];
  /** Whether the sandbox is ready and has its IP address. */
  readonly hasNetwork: boolean;
  /** ms since 1970. */
  readonly now: number;
  readonly pendingResize?: PendingResize | undefined;
}

interface ConditionValue {
  readonly status: 'True' | 'False';
  readonly reason?: string;
  readonly message?: string;
}

const isTrue: ConditionValue = { status: 'True' };

/**
 * Returns other components' conditions unchanged, then the kubelet's. Unchanged ones keep their
 * time.
 */
export function podConditions(
  pod: Pod,
  old: PodStatus | undefined,
  inputs: ConditionInputs,
): readonly PodCondition[] {
  const others = (pod.status?.conditions ?? []).filter(({ type }) => !owned.has(type));
  const containersReady = containersReadyCondition(pod, inputs);
  const ready =
    containersReady.status === 'True' ? readinessGatesCondition(pod, others) : containersReady;
  const observed = observedGenerationOf(pod, inputs.release);
  const make = (type: string, value: ConditionValue): PodCondition => {
    const before = old?.conditions?.find((condition) => condition.type === type);
    const isSame = before?.status === value.status;
    if (
      isSame &&
      before?.reason === value.reason &&
      before?.message === value.message &&
      before?.observedGeneration === observed.observedGeneration
    ) {
      return before as PodCondition;
    }
    return {
      lastProbeTime: null as never,
      lastTransitionTime: isSame ? (before?.lastTransitionTime ?? '') : formatTime(inputs.now),
      ...(value.message === undefined ? {} : { message: value.message }),
      ...observed,
      ...(value.reason === undefined ? {} : { reason: value.reason }),
      status: value.status,
      type,
    };
  };
  const { pendingResize } = inputs;
  return [
    ...others,
    ...(pendingResize === undefined
      ? []
      : [
          make(pendingResize.reason === 'Error' ? 'PodResizeInProgress' : 'PodResizePending', {
            status: 'True',
            ...pendingResize,
          }),
        ]),
    make('PodReadyToStartContainers', { status: inputs.hasNetwork ? 'True' : 'False' }),
    make('Initialized', initializedCondition(pod, inputs)),
    make('Ready', ready),
    make('ContainersReady', containersReady),
    make('PodScheduled', isTrue),
  ];
}

const owned = new Set([
  'PodResizePending',
  'PodResizeInProgress',
  'PodReadyToStartContainers',
  'Initialized',
  'Ready',
  'ContainersReady',
  'PodScheduled',
]);

/** Formats a list as Go does: `[a b]`. */
const formatGoList = (names: readonly string[]): string => `[${names.join(' ')}]`;

function containersReadyCondition(
  pod: Pod,
  { phase, statuses, initStatuses }: ConditionInputs,
): ConditionValue {
  if (phase === 'Succeeded') return { status: 'False', reason: 'PodCompleted' };
  if (phase === 'Failed') return { status: 'False', reason: 'PodFailed' };
  const unready: string[] = [];
  (pod.spec?.initContainers ?? []).forEach((spec, i) => {
    if (isSidecar(spec) && !initStatuses[i]?.ready) unready.push(spec.name);
  });
  for (const { name, ready } of statuses) if (!ready) unready.push(name);
  if (unready.length === 0) return isTrue;
  return {
    status: 'False',
    reason: 'ContainersNotReady',
    message: `containers with unready status: ${formatGoList(unready)}`,
  };
}

function readinessGatesCondition(pod: Pod, others: readonly PodCondition[]): ConditionValue {
  const problems: string[] = [];
  for (const { conditionType } of pod.spec?.readinessGates ?? []) {
    const condition = others.find(({ type }) => type === conditionType);
    if (condition === undefined) {
      problems.push(
        `corresponding condition of pod readiness gate "${conditionType}" does not exist.`,
      );
    } else if (condition.status !== 'True') {
      problems.push(
        `the status of pod readiness gate "${conditionType}" is not "True", ` +
          `but ${condition.status}`,
      );
    }
  }
  if (problems.length === 0) return isTrue;
  return { status: 'False', reason: 'ReadinessGatesNotReady', message: problems.join(', ') };
}

function initializedCondition(
  pod: Pod,
  { phase, statuses, initStatuses }: ConditionInputs,
): ConditionValue {
  const incomplete: string[] = [];
  const hasStarted = statuses.some(({ containerID }) => containerID !== undefined);
  (pod.spec?.initContainers ?? []).forEach((spec, i) => {
    const status = initStatuses[i];
    if (isSidecar(spec) ? !(status?.started || hasStarted) : !status?.ready) {
      incomplete.push(spec.name);
    }
  });
  if (phase === 'Succeeded') return { status: 'True', reason: 'PodCompleted' };
  if (incomplete.length === 0) return isTrue;
  return {
    status: 'False',
    reason: 'ContainersNotInitialized',
    message: `containers with incomplete status: ${formatGoList(incomplete)}`,
  };
}

/** Whether a condition that one of the Pod's readiness gates names has changed. */
export function gatesChanged(pod: Pod, old: Pod): boolean {
  const gates = pod.spec?.readinessGates ?? [];
  return gates.some(({ conditionType }) => {
    const find = ({ status }: Pod) =>
      status?.conditions?.find(({ type }) => type === conditionType);
    return find(pod)?.status !== find(old)?.status;
  });
}
