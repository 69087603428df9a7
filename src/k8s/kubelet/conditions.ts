/** The conditions of a Pod that the kubelet owns, by the rules of status/generate.go. Pure. */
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

/** The values that a final phase fixes, whatever the containers' states are. */
const finalValues = new Map<string, { initialized?: ConditionValue; ready: ConditionValue }>([
  [
    'Succeeded',
    {
      initialized: { status: 'True', reason: 'PodCompleted' },
      ready: { status: 'False', reason: 'PodCompleted' },
    },
  ],
  ['Failed', { ready: { status: 'False', reason: 'PodFailed' } }],
]);

const messages = {
  ContainersNotInitialized: (names) => `containers with incomplete status: [${names.join(' ')}]`,
  ContainersNotReady: (names) => `containers with unready status: [${names.join(' ')}]`,
  ReadinessGatesNotReady: (texts) => texts.join(', '),
} satisfies Record<string, (obstacles: readonly string[]) => string>;

const trueUnless = (reason: keyof typeof messages, obstacles: readonly string[]): ConditionValue =>
  obstacles.length === 0
    ? isTrue
    : { status: 'False', reason, message: messages[reason](obstacles) };

export const hasBeenCreated = ({ containerID }: ContainerStatus): boolean =>
  containerID !== undefined;

/** Returns the names of the containers that keep a Pod from being initialized, and from being ready. */
function findLaggingContainers(
  { spec }: Pod,
  { statuses, initStatuses }: ConditionInputs,
): Record<'incomplete' | 'unready', string[]> {
  const incomplete: string[] = [];
  const unready: string[] = [];
  spec.initContainers?.forEach((container, i) => {
    const status = initStatuses[i];
    const isComplete = isSidecar(container)
      ? status?.started || statuses.some(hasBeenCreated)
      : status?.ready;
    if (!isComplete) incomplete.push(container.name);
    if (isSidecar(container) && !status?.ready) unready.push(container.name);
  });
  for (const { name, ready } of statuses) if (!ready) unready.push(name);
  return { incomplete, unready };
}

const describeUnmetGates = ({ spec }: Pod, conditions: readonly PodCondition[]): string[] =>
  spec.readinessGates?.flatMap(({ conditionType }) => {
    const gate = `pod readiness gate "${conditionType}"`;
    const found = conditions.find(({ type }) => type === conditionType);
    if (found?.status === 'True') return [];
    return found
      ? `the status of ${gate} is not "True", but ${found.status}`
      : `corresponding condition of ${gate} does not exist.`;
  }) ?? [];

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
  const { incomplete, unready } = findLaggingContainers(pod, inputs);
  const final = finalValues.get(inputs.phase);
  const initialized = final?.initialized ?? trueUnless('ContainersNotInitialized', incomplete);
  const containersReady = final?.ready ?? trueUnless('ContainersNotReady', unready);
  const ready =
    containersReady === isTrue
      ? trueUnless('ReadinessGatesNotReady', describeUnmetGates(pod, others))
      : containersReady;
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
    make('Initialized', initialized),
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

/** Whether a condition that one of the Pod's readiness gates names has changed. */
export function gatesChanged(pod: Pod, old: Pod): boolean {
  const gates = pod.spec?.readinessGates ?? [];
  return gates.some(({ conditionType }) => {
    const find = ({ status }: Pod) =>
      status?.conditions?.find(({ type }) => type === conditionType);
    return find(pod)?.status !== find(old)?.status;
  });
}
