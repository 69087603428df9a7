/**
 * Reduces a Pod to its usage and request of one resource. The rules are those of
 * pkg/controller/podautoscaler/replica_calculator.go.
 */
import { amountOf, podRequests } from '../../../api/kinds/pod/queries.ts';
import { keyOf } from '../../../api/object.ts';
import type { Pod } from '../../../api/types.gen.ts';
import { parseTime } from '../../../kernel/calendar.ts';
import { findCondition } from '../condition.ts';
import { isTerminating } from '../owner.ts';
import type { PodUsage } from './metrics-client.ts';

/** A resource, in one container or in the whole Pod. */
export interface SampledResource {
  readonly name: string;
  readonly container?: string;
}

/** An amount of a resource. It is meaningless if there is a problem. */
export interface Amount {
  readonly value: number;
  readonly problem?: string | undefined;
}

export interface Sample {
  readonly state: 'ignored' | 'starting' | 'unreported' | 'measured';
  readonly usage: Amount;
  readonly request: Amount;
}

const cpuInitializationMs = 300_000;
const initialReadinessMs = 30_000;

/** Adds amounts, and keeps the first problem. */
export const sumAmounts = (amounts: readonly Amount[]): Amount => ({
  value: amounts.reduce((sum, { value }) => sum + value, 0),
  problem: amounts.find(({ problem }) => problem !== undefined)?.problem,
});

const required = (value: number | undefined, problem: string): Amount =>
  value === undefined ? { value: 0, problem } : { value };

export const samplePod = (
  pod: Pod,
  resource: SampledResource,
  report: PodUsage | undefined,
  nowMs: number,
): Sample => ({
  state: stateOf(pod, resource, report, nowMs),
  usage: usageOf(pod, resource, report?.containers ?? {}),
  request: requestOf(pod, resource),
});

function stateOf(
  pod: Pod,
  { name }: SampledResource,
  report: PodUsage | undefined,
  nowMs: number,
): Sample['state'] {
  if (isTerminating(pod) || pod.status?.phase === 'Failed') return 'ignored';
  if (pod.status?.phase === 'Pending') return 'starting';
  if (report === undefined) return 'unreported';
  return name !== 'cpu' || isAfterStartUp(pod, report, nowMs) ? 'measured' : 'starting';
}

/** Whether a report excludes the Pod's start-up, when its CPU usage is not typical. */
function isAfterStartUp({ status }: Pod, { at, windowMs }: PodUsage, nowMs: number): boolean {
  const ready = findCondition(status?.conditions, 'Ready');
  const startedAt = parseTime(status?.startTime ?? '');
  if (ready === undefined || startedAt === undefined) return false;
  const since = parseTime(ready.lastTransitionTime ?? '') ?? 0;
  const isOld = nowMs - startedAt >= cpuInitializationMs;
  return ready.status === 'False'
    ? isOld && since >= startedAt + initialReadinessMs
    : isOld || at >= since + windowMs;
}

const usageOf = (
  pod: Pod,
  { name, container }: SampledResource,
  containers: PodUsage['containers'],
): Amount =>
  container === undefined
    ? { value: Object.values(containers).reduce((sum, usage) => sum + (usage[name] ?? 0), 0) }
    : required(
        containers[container]?.[name],
        `container ${container} not present in metrics for pod ${keyOf(pod)}`,
      );

function requestOf(pod: Pod, { name, container }: SampledResource): Amount {
  const where = `Pod ${pod.metadata.name}`;
  if (container === undefined && pod.spec.resources?.requests !== undefined)
    return required(podRequests(pod)[name], `missing pod-level request for ${name} in ${where}`);
  const requests = pod.spec.containers
    .filter((one) => container === undefined || one.name === container)
    .map((one): Amount => {
      const quantity = one.resources?.requests?.[name];
      return typeof quantity !== 'string'
        ? { value: 0, problem: `missing request for ${name} in container ${one.name} of ${where}` }
        : { value: amountOf(name, quantity) };
    });
  return sumAmounts(requests);
}
