/** The short texts about objects that the picture and the text form share. */
import type { DisplayState, OwnerView, PodView, ServiceView } from '../../worker/protocol.ts';
import { severityOf } from '../text.ts';
import { type GraphNode, groupBy, type Labels } from './graph.ts';
import type { ApplicationMessages } from './messages.ts';

export function statusOf({ look, status, ready }: PodView): string {
  if (look === 'running' && status === 'Running') return `${status} ${ready}`;
  if (look === 'unknown') return 'Unknown';
  return look === 'ready' ? 'Ready' : status;
}

/** Counts Pods by status, worst first. */
export function countStatuses(
  pods: readonly PodView[],
  messages: ApplicationMessages,
): { text: string; look: DisplayState; count: number }[] {
  return [...groupBy(pods, (pod) => (pod.look === 'running' ? messages.notReady : statusOf(pod)))]
    .map(([status, all]) => ({
      text: `${all.length} ${status}`,
      look: (all[0] as PodView).look,
      count: all.length,
    }))
    .sort((a, b) => severityOf(b.look) - severityOf(a.look));
}

/** Returns `2/3`, or a CronJob's schedule. */
export const countOf = ({ kind, note = '', ready, wanted }: OwnerView): string =>
  kind === 'CronJob' ? note : `${ready}/${wanted}`;

/** Returns the labels that selectors use. */
export const usedLabels = ({ labelKeys }: GraphNode, labels: Labels): Labels =>
  Object.fromEntries(Object.entries(labels).filter(([key]) => labelKeys.has(key)));

/** Returns a Service's ports as kubectl prints them, each with its target port. */
const portsOf = ({ ports, mappings }: ServiceView): string[] =>
  ports.map((port, index) => [port, mappings?.[index]?.target ?? []].flat().join(' → '));

/** Returns the lines about a Service or a card: addresses and ports, rules, keys or a size. */
export function factsOf({ service, card }: GraphNode): string[] {
  if (service?.externalName) return [`→ ${service.externalName}`];
  if (service)
    return [`${service.type} ${service.externalIP ?? service.clusterIP}`, ...portsOf(service)];
  if (card?.backends?.length)
    return card.backends.map(
      ({ rule, name, port }) => `${rule} → ${name}${port ? `:${port}` : ''}`,
    );
  return card?.note ? [card.note.replaceAll(/ +/g, ' ')] : [];
}

export const problemLines = ({ problems }: GraphNode, messages: ApplicationMessages): string[] =>
  problems.flatMap(({ type, wanted, found }) => messages.problems[type](wanted, found));
