/** `describe hpa`. The rules are those of kubectl pkg/describe/describe.go. */
import type {
  HPAScalingRules,
  HorizontalPodAutoscaler,
  MetricSpec,
  MetricStatus,
  MetricTarget,
  MetricValueStatus,
} from '../../../api/types.gen.ts';
import { type Describer, eventsOf, writeHead } from './describer.ts';
import { writeEvents } from './events.ts';
import { type Rows, ifSet, indented, nonEmpty, table, writeRows } from './rows.ts';
import { rfc1123 } from './writer.ts';

export const describeAutoscaler: Describer = function* (w, subject) {
  const { context, resource, namespace, name } = subject;
  // kubectl describes v2, whichever version was named.
  const object =
    resource.version === 'v2'
      ? subject.object
      : yield* context.get({ ...resource, version: 'v2' }, namespace, name);
  const events = yield* eventsOf(subject);
  const { metadata, spec, status } = object as unknown as HorizontalPodAutoscaler;
  const { scaleTargetRef: target, behavior, metrics, minReplicas, maxReplicas } = spec ?? {};
  const conditions = nonEmpty(status?.conditions)?.map((one) => [
    one.type,
    one.status,
    one.reason,
    one.message,
  ]);
  writeHead(w, metadata);
  writeRows(w, [
    {
      CreationTimestamp: rfc1123(metadata.creationTimestamp),
      Reference: `${target?.kind}/${target?.name}`,
      Metrics: '( current / target )',
    },
    indented(
      2,
      metrics?.map((metric, i) => metricRow(metric, status?.currentMetrics?.[i])),
    ),
    {
      'Min replicas': minReplicas ?? '<unset>',
      'Max replicas': maxReplicas ?? '',
      Behavior: behavior && [
        {
          'Scale Up': ifSet(behavior.scaleUp, scalingRows),
          'Scale Down': ifSet(behavior.scaleDown, scalingRows),
        },
      ],
      [`${target?.kind} pods`]: `${status?.currentReplicas ?? 0} current / ${status?.desiredReplicas ?? 0} desired`,
      Conditions: conditions && table(['Type', 'Status', 'Reason', 'Message'], conditions),
    },
  ]);
  writeEvents(w, events);
};

const scalingRows = ({
  stabilizationWindowSeconds,
  selectPolicy,
  policies,
}: HPAScalingRules): Rows[] => [
  ifSet(stabilizationWindowSeconds, (seconds) => `Stabilization Window: ${seconds} seconds`),
  nonEmpty(policies) && [
    `Select Policy: ${selectPolicy ?? 'Max'}`,
    {
      Policies: policies?.map(
        ({ type, value, periodSeconds }) =>
          `- Type: ${type}\tValue: ${value}\tPeriod: ${periodSeconds} seconds`,
      ),
    },
  ],
];

/** Returns a metric's current and target amounts. */
type Measure = (
  now: MetricValueStatus | undefined,
  target: MetricTarget | undefined,
) => readonly [current: string | undefined, target: string | undefined];

const average: Measure = (now, target) => [now?.averageValue, target?.averageValue];
const total: Measure = (now, target) => [now?.value, target?.value];
const totalOrZero: Measure = (now, target) => [now && (now.value ?? '0'), target?.value];
const utilization: Measure = (now, target) => [
  ifSet(now?.averageUtilization, (percent) => `${percent}% (${now?.averageValue ?? 0})`),
  ifSet(target?.averageUtilization, (percent) => `${percent}%`) ?? '<auto>',
];

const sourceLabels = {
  external: ({ external }) => JSON.stringify(external?.metric?.name),
  pods: ({ pods }) => `${JSON.stringify(pods?.metric?.name)} on pods`,
  object: ({ object }) =>
    `"${object?.metric?.name}" on ${object?.describedObject?.kind}/${object?.describedObject?.name}`,
  resource: ({ resource }) => `resource ${resource?.name} on pods`,
  containerResource: ({ containerResource: source }) =>
    `resource ${source?.name} of container "${source?.container}" on pods`,
} satisfies Record<string, (metric: MetricSpec) => string>;

type MetricFormat = readonly [
  source: keyof typeof sourceLabels,
  measure: Measure,
  suffix: string,
  when?: (target: MetricTarget | undefined) => boolean,
];

const hasAverage = (target: MetricTarget | undefined): boolean =>
  target?.averageValue !== undefined;

/** The formats of a metric. The first that fits its source and its target is used. */
const metricFormats: readonly MetricFormat[] = [
  ['external', average, ' (target average value)', hasAverage],
  ['external', totalOrZero, ' (target value)'],
  ['pods', average, ''],
  ['object', average, ' (target average value)', (target) => target?.type === 'AverageValue'],
  ['object', total, ' (target value)'],
  ['resource', average, '', hasAverage],
  ['resource', utilization, '  (as a percentage of request)'],
  ['containerResource', average, '', hasAverage],
  ['containerResource', utilization, '  (as a percentage of request)'],
];

function metricRow(metric: MetricSpec, status: MetricStatus | undefined): Rows {
  const format = metricFormats.find(
    ([source, , , when]) => metric[source] && (when?.(metric[source].target) ?? true),
  );
  if (!format) return `<unknown metric type ${JSON.stringify(metric.type)}>`;
  const [source, measure, suffix] = format;
  const [current, target] = measure(status?.[source]?.current, metric[source]?.target);
  return { [sourceLabels[source](metric) + suffix]: `${current ?? '<unknown>'} / ${target ?? 0}` };
}
