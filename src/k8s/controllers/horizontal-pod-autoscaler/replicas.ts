/**
 * Calculates a replica count from usage. For unready Pods and Pods without metrics it assumes the
 * usage that changes the count least. Upstream: pkg/controller/podautoscaler/replica_calculator.go.
 */
import { amountOf, podCondition, podRequests } from '../../../api/kinds/pod/queries.ts';
import type { Pod, HorizontalPodAutoscalerBehavior } from '../../../api/types.gen.ts';
import { parseTime } from '../../../kernel/calendar.ts';
import { quantityMillis } from '../../../api/quantity.ts';

/** A Pod's usage from the metrics API: CPU in millicores, memory in bytes. */
export interface PodUsage {
  readonly at: number;
  readonly windowMs: number;
  readonly containers: Readonly<Record<string, Readonly<Record<string, number>>>>;
}

export type UsageByPod = ReadonlyMap<string, PodUsage>;

/** A metric's resource, its container (or all containers) and its target. */
export interface ResourceTarget {
  readonly resource: string;
  readonly container?: string;
  /** The target as a percentage of the request. */
  readonly utilization?: number;
  /** The target as an average per Pod, in millicores or bytes. */
  readonly average?: number;
  readonly behavior?: HorizontalPodAutoscalerBehavior | undefined;
}

export interface ReplicaCalculation {
  readonly replicas: number;
  /** The current percentage of the request; undefined for an average value target. */
  readonly utilization?: number;
  /** The current average usage per Pod. */
  readonly average: number;
}

const defaultTolerance = '100m';
const cpuInitializationMs = 300_000;
const initialReadinessMs = 30_000;

interface Groups {
  readonly used: Map<string, number>;
  readonly ready: number;
  readonly unready: readonly string[];
  readonly missing: readonly string[];
}

/** Returns the replica count and the current usage, or an error message. */
export function getResourceReplicas(
  goal: ResourceTarget,
  current: number,
  pods: readonly Pod[],
  usage: UsageByPod,
  nowMs: number,
): ReplicaCalculation | string {
  if (pods.length === 0) return 'no pods returned by selector while calculating replica count';
  const groups = groupPods(goal, pods, usage, nowMs);
  if (typeof groups === 'string') return groups;
  const { used } = groups;
  if (used.size === 0) {
    return 'did not receive metrics for targeted pods (pods might be unready)';
  }
  const requests = goal.utilization === undefined ? undefined : requestsOf(goal, pods);
  if (typeof requests === 'string') return requests;
  const measured = ratioOf(goal, used, requests);
  const average = sumOf(used) / used.size;
  const facts = {
    average,
    ...(measured.utilization === undefined ? {} : { utilization: measured.utilization }),
  };
  return {
    ...facts,
    replicas: adjustForMissingPods(goal, current, groups, requests, measured.ratio),
  };
}

const sumOf = (amounts: ReadonlyMap<string, number>): number => {
  let sum = 0;
  for (const amount of amounts.values()) sum += amount;
  return sum;
};

function ratioOf(
  { utilization: target = 0, average = 1 }: ResourceTarget,
  used: ReadonlyMap<string, number>,
  requests: ReadonlyMap<string, number> | undefined,
): { readonly ratio: number; readonly utilization?: number } {
  if (requests === undefined) return { ratio: sumOf(used) / used.size / average };
  let wanted = 0;
  for (const name of used.keys()) wanted += requests.get(name) ?? 0;
  const utilization = Math.floor((sumOf(used) * 100) / wanted);
  return { ratio: utilization / target, utilization };
}

/** Whether the ratio of the usage to the target is too close to 1 for scaling. */
function isTolerated({ behavior }: ResourceTarget, ratio: number): boolean {
  const { tolerance = defaultTolerance } =
    (ratio > 1 ? behavior?.scaleUp : behavior?.scaleDown) ?? {};
  return Math.abs(1 - ratio) <= quantityMillis(tolerance) / 1000;
}

function adjustForMissingPods(
  goal: ResourceTarget,
  current: number,
  groups: Groups,
  requests: ReadonlyMap<string, number> | undefined,
  ratio: number,
): number {
  const { ready, unready, missing } = groups;
  const countsUnready = unready.length > 0 && ratio > 1;
  if (!countsUnready && missing.length === 0) {
    return isTolerated(goal, ratio) ? current : Math.ceil(ratio * ready);
  }
  const guessed = new Map(groups.used);
  for (const name of missing) {
    if (ratio > 1) guessed.set(name, 0);
    else if (ratio < 1) {
      const whole =
        requests === undefined
          ? (goal.average ?? 0)
          : ((requests.get(name) ?? 0) * Math.max(100, goal.utilization ?? 0)) / 100;
      guessed.set(name, whole);
    }
  }
  if (countsUnready) for (const name of unready) guessed.set(name, 0);
  const next = ratioOf(goal, guessed, requests).ratio;
  const turned = (ratio < 1 && next > 1) || (ratio > 1 && next < 1);
  if (isTolerated(goal, next) || turned) return current;
  const replicas = Math.ceil(next * guessed.size);
  return (next < 1 && replicas > current) || (next > 1 && replicas < current) ? current : replicas;
}

function groupPods(
  goal: ResourceTarget,
  pods: readonly Pod[],
  usage: UsageByPod,
  nowMs: number,
): Groups | string {
  const used = new Map<string, number>();
  const unready: string[] = [];
  const missing: string[] = [];
  for (const pod of pods) {
    const { name } = pod.metadata;
    const phase = pod.status?.phase;
    if (pod.metadata.deletionTimestamp !== undefined || phase === 'Failed') continue;
    const found = usage.get(name);
    if (phase === 'Pending') unready.push(name);
    else if (found === undefined) missing.push(name);
    else if (goal.resource === 'cpu' && !isCpuInitialized(pod, found, nowMs)) unready.push(name);
    else {
      const amount = amountUsed(goal, found);
      if (amount === undefined) {
        return (
          `container ${goal.container} not present in metrics for pod ` +
          `${pod.metadata.namespace}/${name}`
        );
      }
      used.set(name, amount);
    }
  }
  return { used, ready: used.size, unready, missing };
}

function amountUsed(
  { resource, container }: ResourceTarget,
  { containers }: PodUsage,
): number | undefined {
  if (container !== undefined) return containers[container]?.[resource];
  let sum = 0;
  for (const name in containers) sum += containers[name]?.[resource] ?? 0;
  return sum;
}

/**
 * Whether a Pod's CPU usage counts: it has been ready for a whole window, or has run long enough.
 */
function isCpuInitialized(pod: Pod, usage: PodUsage, nowMs: number): boolean {
  const ready = podCondition(pod, 'Ready');
  const startedAt = parseTime(pod.status?.startTime ?? '');
  if (ready === undefined || startedAt === undefined) return false;
  const turnedAt = parseTime(ready.lastTransitionTime ?? '') ?? 0;
  if (startedAt + cpuInitializationMs > nowMs) {
    return ready.status !== 'False' && usage.at >= turnedAt + usage.windowMs;
  }
  return !(ready.status === 'False' && startedAt + initialReadinessMs > turnedAt);
}

function requestsOf(
  { resource, container }: ResourceTarget,
  pods: readonly Pod[],
): Map<string, number> | string {
  const requests = new Map<string, number>();
  for (const pod of pods) {
    const { metadata, spec } = pod;
    if (container === undefined && spec.resources?.requests !== undefined) {
      const total = podRequests(pod)[resource];
      if (total === undefined)
        return `missing pod-level request for ${resource} in Pod ${metadata.name}`;
      requests.set(metadata.name, total);
      continue;
    }
    let sum = 0;
    for (const { name, resources } of spec.containers) {
      if (container !== undefined && container !== name) continue;
      const request = resources?.requests?.[resource];
      if (request === undefined) {
        return `missing request for ${resource} in container ${name} of Pod ${metadata.name}`;
      }
      sum += amountOf(resource, request);
    }
    requests.set(metadata.name, sum);
  }
  return requests;
}
