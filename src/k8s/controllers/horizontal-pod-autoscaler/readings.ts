/**
 * Turns one metric of an autoscaler into a proposed replica count, or an error. The rules are those
 * of pkg/controller/podautoscaler/replica_calculator.go and horizontal.go.
 */
import { amountOf } from '../../../api/kinds/pod/queries.ts';
import { formatQuantity, quantityMillis, quantityOf } from '../../../api/quantity.ts';
import type {
  HorizontalPodAutoscalerBehavior,
  MetricSpec,
  MetricStatus,
  MetricTarget,
  Pod,
} from '../../../api/types.gen.ts';
import { releaseHas } from '../../../lib/kubernetes/differences.ts';
import type { UsageByPod } from './metrics-client.ts';
import {
  type Amount,
  type Sample,
  type SampledResource,
  samplePod,
  sumAmounts,
} from './samples.ts';

/** The scaled workload at the moment when its usage arrives. */
export interface Workload {
  readonly current: number;
  readonly pods: readonly Pod[];
  /** The usage, or the error of the metrics API. */
  readonly usage: UsageByPod | string;
  readonly behavior: HorizontalPodAutoscalerBehavior | undefined;
  readonly release: string;
  readonly nowMs: number;
}

export interface Proposal {
  readonly replicas: number;
  readonly label: string;
  readonly status: MetricStatus;
}

interface Failure {
  readonly reason: string;
  readonly problem: string;
  /** The problem, after the name of the metric. */
  readonly error: string;
}

export type Reading = Proposal | Failure;

type ResourceMetric = SampledResource & { readonly target: MetricTarget };

const noCustomApi =
  'unable to fetch metrics from custom metrics API: no custom metrics API (custom.metrics.k8s.io) registered';
const noExternalApi =
  'unable to fetch metrics from external metrics API: the server could not find the requested resource';

const failure = (type: string, subject: string, problem: string, prefix = ''): Failure => ({
  reason: `FailedGet${type}Metric`,
  problem,
  error: `failed to get ${subject} metric value: ${prefix}${problem}`,
});

export function readMetric(metric: MetricSpec, workload: Workload): Reading {
  const { type, pods, object, external } = metric;
  if (type === 'Resource' || type === 'ContainerResource')
    return readResource(
      type,
      (metric.containerResource ?? metric.resource) as ResourceMetric,
      workload,
    );
  if (type === 'Pods' || type === 'Object') {
    const subject =
      type === 'Pods'
        ? pods?.metric.name
        : `${object?.metric.name}: ${object?.describedObject.kind} on ${object?.describedObject.name}`;
    return failure(type, type.toLowerCase(), `unable to get metric ${subject}: ${noCustomApi}`);
  }
  const name = external?.metric.name ?? '';
  const problem = `unable to get external metric ${name}: ${noExternalApi} (get ${name}.external.metrics.k8s.io)`;
  return failure(type, `${name} external`, problem, `failed to get ${name} external metric: `);
}

function readResource(type: string, metric: ResourceMetric, workload: Workload): Reading {
  const { name, container, target } = metric;
  const { pods, usage, nowMs, release } = workload;
  const isPercentage = target.averageValue === undefined;
  const fail = (detail: string): Failure =>
    failure(
      type,
      `${name} ${container === undefined ? 'resource' : 'container'}`,
      `failed to get ${name} ${isPercentage ? 'utilization' : 'usage'}: ${detail}`,
    );
  if (typeof usage === 'string')
    return fail(`unable to get metrics for resource ${name}: ${usage}`);

  const samples = pods.map((pod) => samplePod(pod, metric, usage.get(pod.metadata.name), nowMs));
  const measured = inState(samples, 'measured');
  const problem = [
    pods.length === 0 && 'no pods returned by selector while calculating replica count',
    measured.length === 0 && 'did not receive metrics for targeted pods (pods might be unready)',
    totalOf(measured, 'usage').problem,
    isPercentage && totalOf(samples, 'request').problem,
  ].find(Boolean);
  if (problem) return fail(problem);

  const current = {
    ...(isPercentage ? { averageUtilization: percentageOf(measured) } : {}),
    averageValue: formatAmount(name, Math.ceil(averageOf(measured)), release),
  };
  return {
    replicas: countReplicas(samples, gaugeOf(metric), workload),
    label: `${name} resource${isPercentage ? ' utilization (percentage of request)' : ''}`,
    status:
      container === undefined
        ? { type, resource: { name, current } }
        : { type, containerResource: { name, container, current } },
  };
}

/** Compares Pods with a metric's target. */
interface Gauge {
  /** Returns the Pods' usage as a multiple of the target. */
  loadOf(samples: readonly Sample[]): number;
  /** Returns the usage of a Pod that is assumed to be busy. */
  busyUsageOf(sample: Sample): number;
}

function gaugeOf({
  name,
  target: { averageValue, averageUtilization = 0 },
}: ResourceMetric): Gauge {
  if (averageValue !== undefined) {
    const value = amountOf(name, averageValue);
    return { loadOf: (samples) => averageOf(samples) / value, busyUsageOf: () => value };
  }
  return {
    loadOf: (samples) => percentageOf(samples) / averageUtilization,
    busyUsageOf: ({ request }) => (request.value * Math.max(100, averageUtilization)) / 100,
  };
}

/** Returns the count that meets the target. Unknown usage is assumed to change the count least. */
function countReplicas(
  samples: readonly Sample[],
  gauge: Gauge,
  { current, behavior }: Workload,
): number {
  const measured = inState(samples, 'measured');
  const unreported = inState(samples, 'unreported');
  const trend = gauge.loadOf(measured) - 1;
  const idle = trend > 0 ? [...unreported, ...inState(samples, 'starting')] : [];
  const busy = trend < 0 ? unreported : [];
  const counted = [
    ...measured,
    ...idle.map((sample) => ({ ...sample, usage: { value: 0 } })),
    ...busy.map((sample) => ({ ...sample, usage: { value: gauge.busyUsageOf(sample) } })),
  ];
  const load = gauge.loadOf(counted);
  const replicas = Math.ceil(load * counted.length);

  const tolerance = behavior?.[load > 1 ? 'scaleUp' : 'scaleDown']?.tolerance ?? '100m';
  const isTolerated = Math.abs(1 - load) <= quantityMillis(tolerance) / 1000;
  const isEstimate = unreported.length > 0 || idle.length > 0;
  const isContradictory = [trend, replicas - current].some(
    (direction) => direction * (load - 1) < 0,
  );
  return isTolerated || (isEstimate && isContradictory) ? current : replicas;
}

const inState = (samples: readonly Sample[], state: Sample['state']): Sample[] =>
  samples.filter((sample) => sample.state === state);

const totalOf = (samples: readonly Sample[], field: 'usage' | 'request'): Amount =>
  sumAmounts(samples.map((sample) => sample[field]));

const averageOf = (samples: readonly Sample[]): number =>
  totalOf(samples, 'usage').value / samples.length;

const percentageOf = (samples: readonly Sample[]): number =>
  Math.floor((totalOf(samples, 'usage').value * 100) / totalOf(samples, 'request').value);

function formatAmount(resource: string, amount: number, release: string): string {
  if (resource === 'cpu') return `${amount}m`;
  return releaseHas(release, 'autoscalerBinaryMemory')
    ? formatQuantity(quantityOf(amount, 'BinarySI'))
    : String(amount);
}
