/**
 * Chooses a node for one Pod, or reports why none fits. Pure. The rules are those of
 * pkg/scheduler/schedule_one.go.
 */
import type { Choices } from '../../kernel/index.ts';
import type { ReconcileView } from '../client/index.ts';
import type { SchedulerSnapshot } from './cache.ts';
import { pluginsFor, prepareCheck } from './node-check.ts';
import type { NodeInfo, PodInfo } from './node-info.ts';
import type { NodeRejection } from './plugin.ts';
import { nodeAffinity, onlyNodeAllowed } from './plugins/node-affinity.ts';

/** A rejected node, with the plugin that rejected it and the reason. */
export interface RejectedNode {
  readonly node: NodeInfo;
  readonly plugin: string;
  readonly rejection: NodeRejection;
  /** Whether a PreFilter plugin rejected all nodes at once. */
  readonly isFromPreFilter?: boolean;
}

/** One plugin's scores, in the order of `nodes`, 0…100 before the weight. */
export interface ScoreColumn {
  readonly plugin: string;
  readonly weight: number;
  readonly scores: readonly number[];
}

export interface SchedulingDecision {
  /** Undefined if no node fits, or if several fit and have not been scored yet. */
  readonly node: NodeInfo | undefined;
  readonly nodes: readonly NodeInfo[];
  readonly columns: readonly ScoreColumn[];
  readonly totals: readonly number[];
  readonly rejected: readonly RejectedNode[];
  /** The number of nodes that were evaluated. */
  readonly evaluated: number;
}

/**
 * Returns the nodes that a Pod fits on. If there is exactly one, the decision is complete.
 *
 * @param start the index of the first node to try.
 */
export function findNodesThatFitPod(
  pod: PodInfo,
  snapshot: SchedulerSnapshot,
  view: ReconcileView,
  start: number,
): SchedulingDecision {
  const all = snapshot.nodes;
  const refused = rejectAllNodes(pod, snapshot, view);
  if (refused !== undefined) return unscored([], refused);

  const check = prepareCheck(pod, snapshot, view);
  for (const { nameOf, countsAsAll } of shortcuts) {
    const node = snapshot.byName.get(nameOf(pod, snapshot) ?? '');
    if (node && !check(node)) return unscored([node], [], countsAsAll ? all.length : 1);
  }

  const limit = searchLimitOf(all.length);
  const nodes: NodeInfo[] = [];
  const rejected: RejectedNode[] = [];
  for (let seen = 0; seen < all.length && nodes.length < limit; seen++) {
    const node = all[(start + seen) % all.length] as NodeInfo;
    const verdict = check(node);
    if (verdict === undefined) nodes.push(node);
    else rejected.push(verdict);
  }
  return unscored(nodes, rejected);
}

const unscored = (
  nodes: readonly NodeInfo[],
  rejected: readonly RejectedNode[],
  evaluated: number = nodes.length + rejected.length,
): SchedulingDecision => ({
  node: nodes.length === 1 ? nodes[0] : undefined,
  nodes,
  columns: [],
  totals: [],
  rejected,
  evaluated,
});

/** Returns a rejection of every node if a preFilter refuses the Pod. */
function rejectAllNodes(
  pod: PodInfo,
  snapshot: SchedulerSnapshot,
  view: ReconcileView,
): RejectedNode[] | undefined {
  for (const { name: plugin, preFilter } of pluginsFor(pod, snapshot)) {
    const rejection = preFilter?.(pod, snapshot, view);
    if (rejection)
      return snapshot.nodes.map((node) => ({ node, plugin, rejection, isFromPreFilter: true }));
  }
  return undefined;
}

/** A node that is taken without a search if it passes. */
interface Shortcut {
  readonly nameOf: (pod: PodInfo, snapshot: SchedulerSnapshot) => string | undefined;
  /** Whether all nodes count as evaluated, because no other one could pass. */
  readonly countsAsAll: boolean;
}

const shortcuts: readonly Shortcut[] = [
  { nameOf: ({ pod }) => pod.status?.nominatedNodeName, countsAsAll: false },
  {
    // This makes DaemonSets fast. In a small cluster, the decision shows why each other node is out.
    nameOf: (info, snapshot) =>
      snapshot.nodes.length > 256 &&
      pluginsFor(info, snapshot).some(({ filter }) => filter === nodeAffinity.filter)
        ? onlyNodeAllowed(info.pod.spec)
        : undefined,
    countsAsAll: true,
  },
];

/** Returns how many feasible nodes end a search. The share falls as the cluster grows. */
export function searchLimitOf(total: number): number {
  const percent = Math.max(5, 50 - Math.floor(total / 125));
  return Math.min(total, Math.max(100, Math.floor((total * percent) / 100)));
}

/**
 * Scores the nodes that fit, and completes the decision with the best one.
 *
 * @param pick returns a random integer below `bound`.
 */
export function prioritizeNodes(
  pod: PodInfo,
  snapshot: SchedulerSnapshot,
  view: ReconcileView,
  filtered: SchedulingDecision,
  pick: (bound: number) => number,
): SchedulingDecision {
  const { nodes } = filtered;
  const columns: ScoreColumn[] = [];
  const totals = nodes.map(() => 0);
  for (const { name: plugin, weight = 1, score } of pluginsFor(pod, snapshot)) {
    const scorer = score?.(pod, snapshot, nodes, view);
    if (scorer === undefined) continue;
    const scores = nodes.map(scorer.of);
    scorer.normalize?.(scores);
    columns.push({ plugin, weight, scores });
    for (let i = 0; i < totals.length; i++) (totals[i] as number) += weight * (scores[i] as number);
  }
  return { ...filtered, node: nodes[pickHighest(totals, pick)], columns, totals };
}

/** Returns the index of a random highest value, by reservoir sampling. The draws are in the history. */
function pickHighest(values: readonly number[], pick: (bound: number) => number): number {
  let ties = 0;
  return values.reduce((leader, value, i) => {
    const lead = value - (values[leader] as number);
    if (lead < 0) return leader;
    ties = lead > 0 ? 1 : ties + 1;
    return ties === 1 || pick(ties) === 0 ? i : leader;
  }, 0);
}

/** Among equally scored nodes, picks the one recorded when this session was first played. */
export function applyRecordedChoice(
  decision: SchedulingDecision,
  pod: string,
  choices: Choices,
): SchedulingDecision {
  const { node: drawn, nodes, totals } = decision;
  if (drawn === undefined || totals.length === 0) return decision;
  const best = totals[nodes.indexOf(drawn)];
  const isPossible = (name: string) =>
    nodes.some((node, i) => node.name === name && totals[i] === best);
  const name = choices.choose(`node Pod ${pod}`, drawn.name, isPossible);
  return name === drawn.name
    ? decision
    : { ...decision, node: nodes.find((one) => one.name === name) };
}
