/** The short texts about objects that the picture and the text form share. */
import type { DisplayState, OwnerView, PodView, ServiceView } from '../../worker/protocol.ts';
import { severityOf } from '../text.ts';
import { shorten } from './glyph.ts';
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

const MAX_EXTRA_LABELS = 3;
/** The keys of the labels that controllers and tools add. */
const GENERATED_LABEL = /-(hash|uid|generation)$|^job-name$|\//;

/** Returns the labels that selectors use. The extras add a few of the user's other labels. */
export function usedLabels({ labelKeys }: GraphNode, labels: Labels, hasExtras = false): Labels {
  const all = Object.entries(labels);
  const others = hasExtras
    ? all.filter(([key]) => !labelKeys.has(key) && !GENERATED_LABEL.test(key))
    : [];
  return Object.fromEntries([
    ...all.filter(([key]) => labelKeys.has(key)),
    ...others.slice(0, MAX_EXTRA_LABELS),
  ]);
}

/** Returns an image's name and tag, without its registry. */
export const shortImage = (image = ''): string => shorten(image.replace(/^.*\//, ''), 26);

export const imagesOf = ({ containers }: PodView): string[] => [
  ...new Set(containers.filter(({ isInit }) => !isInit).map(({ image }) => image)),
];

/** Returns `2 restarts`, or an empty text if there were none. */
export function restartsOf({ containers }: PodView, messages: ApplicationMessages): string {
  const count = containers.reduce((sum, { restarts }) => sum + restarts, 0);
  return count === 0 ? '' : messages.restarts(count);
}

/** Returns the line with a LoadBalancer's external IP. Other Services have none. */
export const externalAddressOf = (
  { type, externalIP = '<pending>' }: ServiceView,
  messages: ApplicationMessages,
): string[] => (type === 'LoadBalancer' ? [`${messages.externalIP} ${externalIP}`] : []);

/** Returns a Service's ports as kubectl prints them, each with its target port. */
const portsOf = ({ ports, mappings }: ServiceView): string[] =>
  ports.map((port, index) => [port, mappings?.[index]?.target ?? []].flat().join(' → '));

/** Returns a Service's type, unless it is the default. */
export const typeOf = ({ service }: GraphNode): string =>
  service === undefined || service.type === 'ClusterIP' ? '' : service.type;

/** Returns the lines about a Service or a card: addresses and ports, rules, keys or a size. */
export function factsOf({ service, card }: GraphNode, messages: ApplicationMessages): string[] {
  if (service?.externalName) return [`→ ${service.externalName}`];
  if (service)
    return [
      `ClusterIP ${service.clusterIP}`,
      ...externalAddressOf(service, messages),
      ...portsOf(service),
    ];
  if (card?.backends?.length)
    return card.backends.map(
      ({ rule, name, port, percent }) =>
        `${rule} → ${name}${port ? `:${port}` : ''}${percent === undefined ? '' : ` ${percent}%`}`,
    );
  return card?.note ? [card.note.replaceAll(/ +/g, ' ')] : [];
}

export const problemLines = ({ problems }: GraphNode, messages: ApplicationMessages): string[] =>
  problems.flatMap(({ type, wanted, found }) => messages.problems[type](wanted, found));
