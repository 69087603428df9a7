/**
 * Chooses a node for one Pod, or reports why none fits. Pure. Upstream:
 * pkg/scheduler/schedule_one.go (findNodesThatFitPod, prioritizeNodes, selectHost).
 */
import type { Choices } from '../../kernel/index.ts';
import type { ReconcileView } from '../client/index.ts';
import type { SchedulerSnapshot } from './cache.ts';
import type { NodeInfo, PodInfo } from './node-info.ts';
import type { SchedulerPlugin, NodeRejection } from './plugin.ts';
import { plugins } from './plugins/index.ts';
import { nodeAffinity, onlyNodeAllowed } from './plugins/node-affinity.ts';

/** In a cluster with fewer nodes than this, all nodes are evaluated. */
const minFeasible = 100;
/**
 * In a cluster with more nodes than this, a DaemonSet's Pod is tried on its own node first, as
 * upstream's NodeAffinity plugin does in any cluster. In a smaller one, the decision also shows why
 * each of the other nodes is ruled out.
 */
const maxNodesExplained = 256;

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
  const { feasible, rejected, evaluated } =
    nominatedNode(pod, snapshot, view) ??
    pinnedNode(pod, snapshot, view) ??
    filterNodes(pod, snapshot, view, start);
  const node = feasible.length === 1 ? feasible[0] : undefined;
  return { node, nodes: feasible, columns: [], totals: [], rejected, evaluated };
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
  const columns = scoreNodes(pod, snapshot, nodes, view);
  const totals = sumUp(columns, nodes.length);
  return { ...filtered, node: nodes[selectHost(totals, pick)], columns, totals };
}

const pluginsFor = (
  { pod }: PodInfo,
  { profiles }: SchedulerSnapshot,
): readonly SchedulerPlugin[] => profiles?.get(pod.spec.schedulerName ?? '') ?? plugins;

/** Returns how many feasible nodes to look for: 50 % minus 1 % per 125 nodes, at least 5 %. */
export function numFeasibleNodesToFind(total: number): number {
  if (total < minFeasible) return total;
  const percentage = Math.max(5, 50 - Math.floor(total / 125));
  return Math.max(minFeasible, Math.floor((total * percentage) / 100));
}

/** Tries the Pod's nominated node before all others. */
function nominatedNode(info: PodInfo, snapshot: SchedulerSnapshot, view: ReconcileView) {
  const node = fittingNode(info.pod.status?.nominatedNodeName, info, snapshot, view);
  return node && { feasible: [node], rejected: [], evaluated: 1 };
}

/** Tries the only node that the Pod's node affinity allows. This rules out all others. */
function pinnedNode(info: PodInfo, snapshot: SchedulerSnapshot, view: ReconcileView) {
  const { length } = snapshot.nodes;
  if (length <= maxNodesExplained || !pluginsFor(info, snapshot).some(filtersByAffinity))
    return undefined;
  const node = fittingNode(onlyNodeAllowed(info.pod.spec), info, snapshot, view);
  return node && { feasible: [node], rejected: [], evaluated: length };
}

const filtersByAffinity = ({ filter }: SchedulerPlugin): boolean => filter === nodeAffinity.filter;

/** Returns the node with this name if the Pod fits on it. */
function fittingNode(
  name: string | undefined,
  info: PodInfo,
  snapshot: SchedulerSnapshot,
  view: ReconcileView,
): NodeInfo | undefined {
  const node = name ? snapshot.byName.get(name) : undefined;
  if (node === undefined || runPreFilters(info, snapshot, view) !== undefined) return undefined;
  return runFiltersWithNominatedPods(info, node, snapshot, view) === undefined ? node : undefined;
}

function filterNodes(
  pod: PodInfo,
  snapshot: SchedulerSnapshot,
  view: ReconcileView,
  start: number,
) {
  const { nodes } = snapshot;
  const none = runPreFilters(pod, snapshot, view);
  if (none !== undefined) return { feasible: [], rejected: none, evaluated: nodes.length };
  const filters = prepareFilters(pod, snapshot, view);
  const enough = numFeasibleNodesToFind(nodes.length);
  const feasible: NodeInfo[] = [];
  const rejected: RejectedNode[] = [];
  let evaluated = 0;
  while (evaluated < nodes.length && feasible.length < enough) {
    const node = nodes[(start + evaluated) % nodes.length] as NodeInfo;
    evaluated += 1;
    const no = runFiltersWithNominatedPods(pod, node, snapshot, view, filters);
    if (no === undefined) feasible.push(node);
    else rejected.push(no);
  }
  return { feasible, rejected, evaluated };
}

/** Runs the PreFilter plugins. Returns a rejection for every node if one of them fails. */
function runPreFilters(
  pod: PodInfo,
  snapshot: SchedulerSnapshot,
  view: ReconcileView,
): RejectedNode[] | undefined {
  for (const { name: plugin, preFilter } of pluginsFor(pod, snapshot)) {
    const rejection = preFilter?.(pod, snapshot, view);
    if (rejection === undefined) continue;
    return snapshot.nodes.map((node) => ({ node, plugin, rejection, isFromPreFilter: true }));
  }
  return undefined;
}

interface PreparedFilter {
  readonly plugin: SchedulerPlugin;
  readonly filter: (info: NodeInfo) => NodeRejection | undefined;
}

/** Returns the filters that apply to this Pod. */
function prepareFilters(
  pod: PodInfo,
  snapshot: SchedulerSnapshot,
  view: ReconcileView,
): PreparedFilter[] {
  const ready: PreparedFilter[] = [];
  for (const plugin of pluginsFor(pod, snapshot)) {
    const filter = plugin.filter?.(pod, snapshot, view);
    if (filter !== undefined) ready.push({ plugin, filter });
  }
  return ready;
}

/**
 * Runs the filters on a node, and returns the rejection, if any. The node must pass both with and
 * without its nominated Pods of equal or higher priority, since those may end up elsewhere.
 */
export function runFiltersWithNominatedPods(
  pod: PodInfo,
  node: NodeInfo,
  snapshot: SchedulerSnapshot,
  view: ReconcileView,
  filters: readonly PreparedFilter[] = prepareFilters(pod, snapshot, view),
): RejectedNode | undefined {
  const { nominations } = snapshot;
  if (nominations.isEmpty) return runFilters(filters, node);
  const expected = nominations
    .on(node.name)
    .filter(({ key, priority }) => key !== pod.key && priority >= pod.priority);
  if (expected.length === 0) return runFilters(filters, node);
  for (const other of expected) node.add(other);
  const no = runFilters(prepareFilters(pod, snapshot, view), node);
  for (const { key } of expected) node.remove(key);
  return no ?? runFilters(filters, node);
}

/** Returns the rejection of the first filter that rejects the node. */
function runFilters(filters: readonly PreparedFilter[], node: NodeInfo): RejectedNode | undefined {
  for (const { plugin, filter } of filters) {
    const rejection = filter(node);
    if (rejection !== undefined) return { node, plugin: plugin.name, rejection };
  }
  return undefined;
}

function scoreNodes(
  pod: PodInfo,
  snapshot: SchedulerSnapshot,
  nodes: readonly NodeInfo[],
  view: ReconcileView,
): ScoreColumn[] {
  const columns: ScoreColumn[] = [];
  for (const { name, weight = 1, score } of pluginsFor(pod, snapshot)) {
    const ready = score?.(pod, snapshot, nodes, view);
    if (ready === undefined) continue;
    const scores = new Array<number>(nodes.length);
    for (let i = 0; i < nodes.length; i++) scores[i] = ready.of(nodes[i] as NodeInfo);
    ready.normalize?.(scores);
    columns.push({ plugin: name, weight, scores });
  }
  return columns;
}

function sumUp(columns: readonly ScoreColumn[], count: number): number[] {
  const totals = new Array<number>(count).fill(0);
  for (const { weight, scores } of columns) {
    for (let i = 0; i < count; i++)
      totals[i] = (totals[i] as number) + weight * (scores[i] as number);
  }
  return totals;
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

/** Picks the highest score. Ties are broken at random, with upstream's reservoir sampling. */
function selectHost(totals: readonly number[], pick: (bound: number) => number): number {
  let best = 0;
  let equals = 1;
  for (let i = 1; i < totals.length; i++) {
    const total = totals[i] as number;
    if (total > (totals[best] as number)) {
      best = i;
      equals = 1;
    } else if (total === totals[best]) {
      equals += 1;
      if (pick(equals) === 0) best = i;
    }
  }
  return best;
}
