import { formatAmount } from '../../../scene/scheduling/node-panels.ts';
import type { CpuAndMemory, EvaluatedNode, SchedulingData } from '../../../worker/protocol.ts';
import { translated } from './definition.ts';
import { messages } from './messages.ts';

/** The number of nodes that the text form lists one by one. */
const MAX_LISTED = 12;

/** Patterns in a filter's reason, each with its text and a short form in English, then in Chinese. */
const REASONS: readonly (readonly [RegExp, string, string, string, string])[] = [
  [/^Insufficient cpu/, 'Insufficient cpu', 'CPU', 'CPU 不足', 'CPU'],
  [/^Insufficient memory/, 'Insufficient memory', 'memory', '内存不足', '内存'],
  [/^Too many pods/, 'Too many Pods', 'Pods', 'Pod 已满', 'Pod 已满'],
  [/untolerated taint/, 'Untolerated taint', 'taint', '未容忍的污点', '污点'],
  [/were unschedulable/, 'Cordoned', 'cordoned', '不可调度', '不可调度'],
  [
    /node affinity\/selector/,
    'Node selector or affinity',
    'labels',
    '不符合节点选择算符或亲和性',
    '标签',
  ],
  [/free ports/, 'Host port in use', 'port', '主机端口已被占用', '端口'],
  [/anti-affinity/, 'Pod anti-affinity', 'anti-affinity', '不符合 Pod 反亲和性', '反亲和性'],
  [/pod affinity/, 'Pod affinity', 'affinity', '不符合 Pod 亲和性', '亲和性'],
  [/topology spread/, 'Topology spread', 'spread', '不符合拓扑分布约束', '分布'],
  [/unbound immediate/, 'Claim is not bound', 'claim', '申领尚未绑定', '申领'],
  [/volume node affinity/, 'Volume is on another node', 'volume', '卷在其他节点上', '卷'],
  [/volumes to bind/, 'No volume to bind', 'volume', '没有可绑定的卷', '卷'],
];

const en = {
  title: 'Scheduling',
  isLegend: true,
  empty: 'Create a Pod without a nodeName to see how the scheduler chooses its node.',
  reasonColumn: 1,
  comma: ', ',
  memory: 'memory',
  requests: 'requests: ',
  noRequests: 'It has no requests.',
  filter: '1. Filter',
  score: '2. Score',
  passed: 'Passed',
  scored: (score: number) => `score ${score}`,
  chosen: 'Chosen',
  onlyNode: (machine: string) => `Only ${machine} passed, so it needs no score.`,
  noNode: 'No node passed, so the Pod stays Pending.',
  nominated: (machine: string) => `Pods on ${machine} are preempted to make room.`,
  tie: 'Equal scores: the choice is random.',
  same: (count: number) => (count === 1 ? '1 equal plugin' : `${count} equal plugins`),
  bars: 'On each node: CPU above, memory below',
  legend: {
    requested: 'requested before',
    own: 'this Pod',
    limit: 'allocatable',
    used: 'used now',
  },
  describe,
};

const zh: typeof en = {
  title: '调度',
  isLegend: true,
  empty: '创建一个不带 nodeName 的 Pod，这里就会显示调度器如何为它选择节点。',
  reasonColumn: 3,
  comma: '，',
  memory: '内存',
  requests: '资源请求：',
  noRequests: '它没有资源请求。',
  filter: '1. 过滤',
  score: '2. 打分',
  passed: '通过',
  scored: (score) => `得分 ${score}`,
  chosen: '选中',
  onlyNode: (machine) => `只有 ${machine} 通过，无需打分。`,
  noNode: '没有节点通过，Pod 保持 Pending。',
  nominated: (machine) => `正在抢占 ${machine} 上的 Pod 以腾出资源。`,
  tie: '得分相同，随机选择。',
  same: (count) => `${count} 个得分相同的插件`,
  bars: '每个节点上：上为 CPU，下为内存',
  legend: { requested: '此前已预留', own: '这个 Pod', limit: '可分配', used: '当前用量' },
  describe,
};

export const schedulingMessages = translated(en, zh);

/** Returns the texts for a node's reasons, longest first. The first names a taint's key. */
function reasonTexts(reasons: readonly string[]): string[] {
  const { reasonColumn } = schedulingMessages.current;
  const texts = (offset: number): string =>
    reasons
      .map(
        (reason) =>
          REASONS.find(([pattern]) => pattern.test(reason))?.[reasonColumn + offset] ?? reason,
      )
      .join(', ');
  const key = /taint \{(?:[^:]*\/)?([^:]*)/.exec(reasons[0] ?? '')?.[1];
  return [key === undefined ? texts(0) : `${texts(0)} ${key}`, texts(0), texts(1)];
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

export const amountsText = ({ cpu, memory }: CpuAndMemory): string =>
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

function describe(data: SchedulingData, now: number): string[] {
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
