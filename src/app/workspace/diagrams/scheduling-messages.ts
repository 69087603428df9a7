import { formatAmount } from '../../../scene/scheduling/node-panels.ts';
import type { CpuAndMemory, EvaluatedNode, SchedulingData } from '../../../worker/protocol.ts';
import { messages } from './messages.ts';
import { messages as english } from '../../locales/en/diagram-scheduling.ts';
import { translated } from '../../locales/i18n.svelte.ts';

/** The number of nodes that the text form lists one by one. */
const MAX_LISTED = 12;

/** Patterns in a filter's reason, each with the key of its texts. */
const REASONS = [
  [/^Insufficient cpu/, 'cpu'],
  [/^Insufficient memory/, 'memory'],
  [/^Too many pods/, 'pods'],
  [/untolerated taint/, 'taint'],
  [/were unschedulable/, 'cordoned'],
  [/node affinity\/selector/, 'labels'],
  [/free ports/, 'port'],
  [/anti-affinity/, 'antiAffinity'],
  [/pod affinity/, 'affinity'],
  [/topology spread/, 'spread'],
  [/unbound immediate/, 'claim'],
  [/PersistentVolume's node affinity/, 'volumeElsewhere'],
  [/volumes to bind/, 'noVolume'],
] as const;

export const schedulingMessages = translated(
  english,
  import.meta.glob('../../locales/*/diagram-scheduling.ts', { eager: true }),
);

/** Returns the texts for a node's reasons, longest first. The first names a taint's key. */
function reasonTexts(reasons: readonly string[]): string[] {
  const words = schedulingMessages.current;
  const texts = (form: 'long' | 'short'): string =>
    reasons
      .map((reason) => {
        const known = REASONS.find(([pattern]) => pattern.test(reason));
        return known ? words.reasons[known[1]][form] : reason;
      })
      .join(', ');
  const key = /taint \{(?:[^:]*\/)?([^:]*)/.exec(reasons[0] ?? '')?.[1];
  return [
    key === undefined ? texts('long') : `${texts('long')} ${key}`,
    texts('long'),
    texts('short'),
  ];
}

/** Returns the texts for a node's verdict, longest first. */
export function verdictOf(
  { machine, reasons, score }: EvaluatedNode,
  data: SchedulingData,
): string[] {
  const words = schedulingMessages.current;
  if (reasons.length > 0) return reasonTexts(reasons);
  const verdict = machine === data.chosen ? words.chosen : words.passed;
  if (score === undefined) return [verdict];
  return [`${verdict}${words.comma}${words.scored(score)}`, words.scored(score), `${score}`];
}

/** Counts the nodes that passed, and those of each reason. */
export function filterCounts({ nodes }: SchedulingData) {
  const counts = new Map<string, number>();
  for (const { reasons } of nodes) {
    const key = reasonTexts(reasons)[0] ?? '';
    counts.set(key, (counts.get(key) ?? 0) + 1);
  }
  return [...counts].map(([reason, count]) => ({ reason, count }));
}

const amountsText = ({ cpu, memory }: CpuAndMemory): string =>
  `CPU ${formatAmount('cpu', cpu)}${schedulingMessages.current.comma}${schedulingMessages.current.memory} ${formatAmount('memory', memory)}`;

export function requestsText({ requests }: SchedulingData): string {
  const words = schedulingMessages.current;
  return requests.cpu + requests.memory === 0
    ? words.noRequests
    : `${words.requests}${amountsText(requests)}`;
}

/** Returns what the scores do not show: that there were none, or that chance decided. */
export function outcomeText({ chosen, nominated, ranking: [best, next] }: SchedulingData): string {
  const words = schedulingMessages.current;
  if (chosen === '') return nominated ? words.nominated(nominated) : words.noNode;
  if (best === undefined) return words.onlyNode(chosen);
  return best.total === next?.total ? words.tie : '';
}

export function describeScheduling(data: SchedulingData, now: number): string[] {
  const words = schedulingMessages.current;
  const { pod, at, nodes, ranking, chosen } = data;
  const describeNode = (node: EvaluatedNode): string =>
    [
      `${node.machine}: ${verdictOf(node, data)[0]}`,
      `${words.legend.requested}: ${amountsText(node.requested)}`,
      `${words.legend.limit}: ${amountsText(node.allocatable)}`,
      ...(node.used ? [`${words.legend.used}: ${amountsText(node.used)}`] : []),
    ].join('; ');
  return [
    `Pod ${pod.name} (${messages.current.ago((now - at) / 1000)}). ${requestsText(data)}`,
    `${words.filter}: ${filterCounts(data)
      .map(({ reason, count }) => `${count} × ${reason || words.passed}`)
      .join('; ')}`,
    ...ranking.map(({ machine, total, scores }) => {
      const parts = Object.entries(scores).map(([plugin, score]) => `${plugin} ${score}`);
      return `${words.score}: ${machine} ${total} (${parts.join(', ')})`;
    }),
    chosen && `${words.chosen}: ${chosen}`,
    outcomeText(data),
    ...(nodes.length > MAX_LISTED ? [] : nodes.map(describeNode)),
  ].filter(Boolean);
}
