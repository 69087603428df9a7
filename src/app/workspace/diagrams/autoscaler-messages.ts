import type { AutoscalerData, MetricSeries, Sample } from '../../../worker/protocol.ts';
import { formatClock } from '../../ui/format-time.ts';
import { translated } from './definition.ts';

const en = {
  title: 'Autoscaler',
  empty: 'Create a HorizontalPodAutoscaler, for example with kubectl autoscale, to see it work.',
  metric: ({ resource, unit }: MetricSeries) =>
    `${resource === 'cpu' ? 'CPU' : 'Memory'} per Pod${unit === '%' ? ', % of request' : ''}`,
  unknown: 'unknown',
  target: 'target',
  replicas: 'Replicas',
  desired: (count: string) => `${count} desired`,
  ready: (count: number) => `${count} ready`,
  min: 'min',
  max: 'max',
  limits: {
    inactive: 'The autoscaler cannot work.',
    stabilizing: 'It waits for its stabilization window before it changes the replicas.',
    'at-maximum': 'The load needs more replicas than maxReplicas allows.',
    'at-minimum': 'minReplicas keeps more replicas than the load needs.',
    rate: 'It changes the replicas in steps, to stay within its rate limit.',
  },
  scales: (name: string, target: string, min: number, max: number) =>
    `The autoscaler ${name} scales ${target} between ${min} and ${max} replicas.`,
  history: (values: string) => `Latest changes: ${values}.`,
  describe,
};

const zh: typeof en = {
  title: '自动扩缩',
  empty: '创建 HorizontalPodAutoscaler（例如用 kubectl autoscale），这里就会显示它如何工作。',
  metric: ({ resource, unit }) =>
    `每个 Pod 的${resource === 'cpu' ? ' CPU' : '内存'}${unit === '%' ? '（占资源请求）' : ''}`,
  unknown: '未知',
  target: '目标',
  replicas: '副本数',
  desired: (count) => `期望 ${count} 个`,
  ready: (count) => `就绪 ${count} 个`,
  min: '下限',
  max: '上限',
  limits: {
    inactive: 'HPA 无法工作。',
    stabilizing: '它要等稳定窗口过去，才会调整副本数。',
    'at-maximum': '负载需要的副本数超过了 maxReplicas。',
    'at-minimum': 'minReplicas 保留的副本多于负载所需。',
    rate: '受扩缩速率限制，它分步调整副本数。',
  },
  scales: (name, target, min, max) => `HPA ${name} 在 ${min} 到 ${max} 个副本之间调整 ${target}。`,
  history: (values) => `最近的变化：${values}。`,
  describe,
};

/** Returns the last value with its unit. */
export function latestText(samples: readonly Sample[], unit = ''): string {
  const value = samples.at(-1)?.value;
  return value === undefined ? autoscalerMessages.current.unknown : `${value}${unit}`;
}

function describe(data: AutoscalerData): string[] {
  const words = autoscalerMessages.current;
  const history = (samples: readonly Sample[], unit = ''): string => {
    const values = samples
      .slice(-6)
      .map((each) => `${latestText([each], unit)} (${formatClock(each.at)})`);
    return values.length > 1 ? words.history(values.join(', ')) : '';
  };
  const ready = words.ready(data.readyReplicas.at(-1)?.value ?? 0);
  return [
    words.scales(data.name, data.target, data.minReplicas, data.maxReplicas),
    ...data.metrics.map((metric) => {
      const { samples, unit, target } = metric;
      const load = `${latestText(samples, unit)}, ${words.target} ${target}${unit}`;
      return `${words.metric(metric)}: ${load}. ${history(samples, unit)}`;
    }),
    `${words.replicas}: ${words.desired(latestText(data.replicas))}, ${ready}. ${history(data.replicas)}`,
    ...(data.limit === undefined ? [] : [`${words.limits[data.limit]} ${data.message}`]),
  ];
}

export const autoscalerMessages = translated(en, zh);
