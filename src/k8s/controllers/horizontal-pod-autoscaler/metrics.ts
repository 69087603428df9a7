/**
 * Computes the replicas for each metric of an autoscaler, and takes the highest. Upstream:
 * pkg/controller/podautoscaler/horizontal.go (computeReplicasForMetrics…).
 *
 * Simplified (Metrics and autoscaling): There is no custom or external metrics API, so a
 * HorizontalPodAutoscaler reports an error for such metrics, and never scales to zero.
 */
import { amountOf } from '../../../api/kinds/pod/queries.ts';
import type {
  HorizontalPodAutoscaler,
  MetricSpec,
  MetricStatus,
  Pod,
} from '../../../api/types.gen.ts';
import { releaseHas } from '../../../lib/kubernetes/differences.ts';
import { formatQuantity, quantityOf } from '../../../api/quantity.ts';
import { type ResourceTarget, getResourceReplicas, type UsageByPod } from './replicas.ts';

export interface ReplicaProposal {
  /** Undefined if no replica count could be computed. */
  readonly replicas: number | undefined;
  /** `cpu resource utilization (percentage of request)`. */
  readonly metric: string;
  readonly statuses: readonly MetricStatus[];
  readonly failures: readonly { readonly reason: string; readonly message: string }[];
  /** Set if no replica count could be computed. */
  readonly error?: string;
}

export interface MetricInputs {
  readonly current: number;
  readonly pods: readonly Pod[];
  /** The Pods' usage, or an error message. */
  readonly usage: UsageByPod | string;
  readonly nowMs: number;
  readonly release: string;
  readonly behavior: ResourceTarget['behavior'];
}

export function computeReplicasForMetrics(
  { spec }: HorizontalPodAutoscaler,
  inputs: MetricInputs,
): ReplicaProposal {
  const metrics = spec.metrics ?? [];
  const failures: { reason: string; message: string }[] = [];
  const statuses: MetricStatus[] = [];
  let first = '';
  let best: { replicas: number; metric: string } | undefined;
  for (const metric of metrics) {
    const one = computeReplicasForMetric(metric, inputs);
    if ('problem' in one) {
      if (failures.length === 0) first = one.inFull;
      failures.push({ reason: one.reason, message: one.problem });
      // Keep a placeholder, because readers match statuses to metrics by position.
      statuses.push({ type: '' });
      continue;
    }
    statuses.push(one.status);
    if (best === undefined || one.replicas > best.replicas) best = one;
  }
  const isUnsafeScaleDown =
    failures.length > 0 && best !== undefined && best.replicas < inputs.current;
  if (best === undefined || failures.length >= metrics.length || isUnsafeScaleDown) {
    const error =
      `invalid metrics (${failures.length} invalid out of ${metrics.length}), ` +
      `first error is: ${first}`;
    return { replicas: undefined, metric: '', statuses, failures, error };
  }
  return { ...best, statuses, failures };
}

type MetricResult =
  | { readonly replicas: number; readonly metric: string; readonly status: MetricStatus }
  | { readonly reason: string; readonly problem: string; readonly inFull: string };

function computeReplicasForMetric(metric: MetricSpec, inputs: MetricInputs): MetricResult {
  switch (metric.type) {
    case 'Resource':
      return resourceMetric(metric, inputs);
    case 'ContainerResource':
      return resourceMetric(metric, inputs);
    case 'Pods':
      return custom('Pods', `unable to get metric ${metric.pods?.metric.name}`, 'pods');
    case 'Object':
      return custom(
        'Object',
        `unable to get metric ${metric.object?.metric.name}: ${metric.object?.describedObject.kind} on ` +
          `${metric.object?.describedObject.name}`,
        'object',
      );
    default: {
      const name = metric.external?.metric.name ?? '';
      const problem =
        `unable to get external metric ${name}: unable to fetch metrics from external ` +
        `metrics API: the server could not find the requested resource (get ${name}.external.metrics.k8s.io)`;
      const inFull = `failed to get ${name} external metric value: failed to get ${name} external metric: ${problem}`;
      return { reason: 'FailedGetExternalMetric', problem, inFull };
    }
  }
}

function custom(type: string, what: string, noun: string): MetricResult {
  const problem =
    `${what}: unable to fetch metrics from custom metrics API: no custom metrics API ` +
    '(custom.metrics.k8s.io) registered';
  const inFull = `failed to get ${noun} metric value: ${problem}`;
  return { reason: `FailedGet${type}Metric`, problem, inFull };
}

function formatAverage(resource: string, amount: number, release: string): string {
  if (resource === 'cpu') return `${amount}m`;
  if (!releaseHas(release, 'autoscalerBinaryMemory')) return String(amount);
  return formatQuantity({ ...quantityOf(amount), format: 'BinarySI' });
}

function resourceMetric(metric: MetricSpec, inputs: MetricInputs): MetricResult {
  const source = metric.containerResource ?? metric.resource;
  const container = metric.containerResource?.container;
  const { name = '', target } = source ?? {};
  const query: ResourceTarget = {
    resource: name,
    behavior: inputs.behavior,
    ...(container === undefined ? {} : { container }),
    ...(target?.averageValue === undefined
      ? { utilization: target?.averageUtilization ?? 0 }
      : { average: amountOf(name, target.averageValue) }),
  };
  const kind = target?.averageValue === undefined ? 'utilization' : 'usage';
  const answer =
    typeof inputs.usage === 'string'
      ? `unable to get metrics for resource ${name}: ${inputs.usage}`
      : getResourceReplicas(query, inputs.current, inputs.pods, inputs.usage, inputs.nowMs);
  const type = container === undefined ? 'Resource' : 'ContainerResource';
  if (typeof answer === 'string') {
    const problem = `failed to get ${name} ${kind}: ${answer}`;
    const inFull =
      container === undefined
        ? `failed to get ${name} resource metric value: ${problem}`
        : `failed to get ${name} container metric value: ${problem}`;
    return { reason: `FailedGet${type}Metric`, problem, inFull };
  }
  const metricName =
    query.average === undefined
      ? `${name} resource utilization (percentage of request)`
      : `${name} resource`;
  const current = {
    ...(answer.utilization === undefined ? {} : { averageUtilization: answer.utilization }),
    averageValue: formatAverage(name, Math.ceil(answer.average), inputs.release),
  };
  const status =
    container === undefined
      ? { type, resource: { name, current } }
      : { type, containerResource: { name, container, current } };
  return { replicas: answer.replicas, metric: metricName, status: status as MetricStatus };
}
