import type { AutoscalerData, Sample } from '../../../worker/protocol.ts';
import { formatClock } from '../../ui/format-time.ts';
import { messages as english } from '../../locales/en/diagram-autoscaler.ts';
import { translated } from '../../locales/i18n.svelte.ts';

/** Returns the last value with its unit. */
export function latestText(samples: readonly Sample[], unit = ''): string {
  const value = samples.at(-1)?.value;
  return value === undefined ? autoscalerMessages.current.unknown : `${value}${unit}`;
}

export function describeAutoscaler(data: AutoscalerData): string[] {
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

export const autoscalerMessages = translated(
  english,
  import.meta.glob('../../locales/*/diagram-autoscaler.ts', { eager: true }),
);
