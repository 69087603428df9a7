/**
 * Spreads the Pods that match a selector over nodes, zones or other topology domains. Pods of a
 * Service or ReplicaSet that have no constraints get the system's soft defaults. Upstream:
 * plugins/podtopologyspread (filtering.go, scoring.go, common.go).
 *
 * Simplified (Scheduling): The default spreading of Pods that have no topology spread constraints
 * also counts Pods that are being deleted.
 */
import type { Pod, TopologySpreadConstraint } from '../../../api/types.gen.ts';
import {
  hardEffects,
  mapMatches,
  type LabelPredicate,
  matchesRequiredAffinity,
  selectorMatches,
  untoleratedTaint,
  type ReconcileView,
} from '../../client/index.ts';
import type { SchedulerSnapshot } from '../cache.ts';
import type { NodeInfo, PodGroup, PodInfo } from '../node-info.ts';
import type { NodeMemos } from '../node-memo.ts';
import { maxScore, type NodeScorer, type SchedulerPlugin, rejection } from '../plugin.ts';

const hostname = 'kubernetes.io/hostname';
const skewed = rejection(false, "node(s) didn't match pod topology spread constraints");
const unlabelled = rejection(
  true,
  "node(s) didn't match pod topology spread constraints (missing required label)",
);

interface Constraint {
  readonly key: string;
  readonly maxSkew: number;
  readonly minDomains: number;
  readonly matches: LabelPredicate;
  /** Whether the Pod that is to be placed matches. */
  readonly matchesSelf: boolean;
  /** Whether the Pods of this node are counted. */
  readonly counts: (info: NodeInfo) => boolean;
  /** Returns a node's value of the topology key. */
  readonly domainOf: (info: NodeInfo) => string | undefined;
}

export const podTopologySpread: SchedulerPlugin = {
  name: 'PodTopologySpread',
  weight: 2,
  requeueOn: ['node added', 'node updated', 'pod added', 'pod deleted'],
  filter: (pod, snapshot) => {
    const constraints = podConstraints(pod.pod, 'DoNotSchedule', snapshot.memos);
    return constraints.length === 0 ? undefined : filterBy(pod, constraints, snapshot);
  },
  score: (pod, snapshot, nodes, view) => {
    const softConstraints = podConstraints(pod.pod, 'ScheduleAnyway', snapshot.memos);
    const hasOwn = (pod.pod.spec.topologySpreadConstraints ?? []).length > 0;
    const constraints = hasOwn ? softConstraints : defaultConstraints(pod, view, snapshot.memos);
    return constraints.length === 0
      ? undefined
      : scoreBy(pod, constraints, nodes, snapshot, hasOwn);
  },
};

function podConstraints(pod: Pod, whenUnsatisfiable: string, memos: NodeMemos): Constraint[] {
  const { topologySpreadConstraints: list } = pod.spec;
  if (list === undefined || list.length === 0) return [];
  return list
    .filter((constraint) => constraint.whenUnsatisfiable === whenUnsatisfiable)
    .map((constraint) => compile(pod, constraint, memos));
}

function compile(pod: Pod, constraint: TopologySpreadConstraint, memos: NodeMemos): Constraint {
  const { labelSelector, matchLabelKeys = [] } = constraint;
  const labels = pod.metadata.labels ?? {};
  const same = matchLabelKeys.filter((key) => labels[key] !== undefined);
  const base = selectorMatches(labelSelector);
  const matches: LabelPredicate =
    same.length === 0
      ? base
      : (others) => base(others) && same.every((key) => others?.[key] === labels[key]);
  return {
    key: constraint.topologyKey,
    maxSkew: constraint.maxSkew,
    minDomains: constraint.minDomains ?? 1,
    matches,
    matchesSelf: matches(labels),
    counts: countedNodes(pod, constraint, memos),
    domainOf: memos.label(constraint.topologyKey),
  };
}

/** Returns whether a node's Pods are counted, by the node inclusion policies. */
function countedNodes(
  { spec }: Pod,
  { nodeAffinityPolicy, nodeTaintsPolicy }: Partial<TopologySpreadConstraint>,
  memos: NodeMemos,
): (info: NodeInfo) => boolean {
  const { nodeSelector, affinity, tolerations } = spec;
  const honorsAffinity =
    nodeAffinityPolicy !== 'Ignore' && (nodeSelector ?? affinity) !== undefined;
  const honorsTaints = nodeTaintsPolicy === 'Honor';
  if (!honorsAffinity && !honorsTaints) return () => true;
  const inputs = [honorsAffinity && [nodeSelector, affinity], honorsTaints && tolerations];
  return memos.memoize(
    `counted ${JSON.stringify(inputs)}`,
    ({ node, taints }) =>
      (!honorsAffinity || matchesRequiredAffinity(spec, node)) &&
      (!honorsTaints || untoleratedTaint(taints, tolerations, hardEffects) === undefined),
  );
}

/** Returns the default constraints: spread over hosts and zones, by the default selector. */
function defaultConstraints({ pod }: PodInfo, view: ReconcileView, memos: NodeMemos): Constraint[] {
  const matches = defaultSelector(pod, view);
  if (matches === undefined) return [];
  const counts = countedNodes(pod, {}, memos);
  const matchesSelf = matches(pod.metadata.labels);
  const constraint = (key: string, maxSkew: number): Constraint => ({
    key,
    maxSkew,
    minDomains: 1,
    matches,
    matchesSelf,
    counts,
    domainOf: memos.label(key),
  });
  return [constraint(hostname, 3), constraint('topology.kubernetes.io/zone', 5)];
}

/**
 * Combines the selectors of the Pod's Services and its ReplicaSet. Upstream:
 * helper.DefaultSelector.
 */
function defaultSelector(pod: Pod, view: ReconcileView): LabelPredicate | undefined {
  const { namespace = '', labels, ownerReferences } = pod.metadata;
  const all: LabelPredicate[] = [];
  for (const { spec } of view.of('Service').inNamespace(namespace)) {
    if (spec.selector === undefined || Object.keys(spec.selector).length === 0) continue;
    const matches = mapMatches(spec.selector);
    if (matches(labels)) all.push(matches);
  }
  const owner = ownerReferences?.find(({ controller }) => controller);
  const key = `${namespace}/${owner?.name}`;
  if (owner?.kind === 'ReplicaSet') {
    const set = view.get('ReplicaSet', key);
    if (set !== undefined) all.push(selectorMatches(set.spec.selector));
  }
  const [first] = all;
  if (all.length <= 1) return first;
  return (others) => all.every((matches) => matches(others));
}

/**
 * Returns a function that counts the matching Pods of the namespace on a node. The selector is
 * evaluated once per group of Pods, not once per node.
 */
function counter(
  pod: PodInfo,
  { matches, matchesSelf }: Constraint,
  { groups: all, memos }: SchedulerSnapshot,
): (info: NodeInfo) => number {
  const { namespace = '' } = pod.pod.metadata;
  const matching = new Set<string>();
  for (const group of all.values()) {
    if (group.namespace !== namespace) continue;
    // Most Pods are in this Pod's own group, for which the result is already known.
    if (group.name === pod.group ? matchesSelf : matches(group.labels)) matching.add(group.name);
  }
  const isDefault = !pod.pod.spec.topologySpreadConstraints?.length;
  const sizeOf = (group: PodGroup | undefined) =>
    group === undefined ? 0 : group.count - (isDefault ? 0 : group.terminating);
  return memos.memoize(`spread ${isDefault} ${[...matching].join(' ')}`, ({ groups }) => {
    let count = 0;
    if (matching.size < groups.size) {
      for (const name of matching) count += sizeOf(groups.get(name));
    } else {
      for (const group of groups.values()) if (matching.has(group.name)) count += sizeOf(group);
    }
    return count;
  });
}

const hasAllKeys = (info: NodeInfo, constraints: readonly Constraint[]): boolean =>
  constraints.every(({ domainOf }) => domainOf(info) !== undefined);

function filterBy(pod: PodInfo, constraints: readonly Constraint[], snapshot: SchedulerSnapshot) {
  const counted = constraints.map((constraint) => {
    const domains = new Map<string, number>();
    const countOn = counter(pod, constraint, snapshot);
    for (const info of snapshot.nodes) {
      if (!hasAllKeys(info, constraints) || !constraint.counts(info)) continue;
      const value = constraint.domainOf(info) ?? '';
      domains.set(value, (domains.get(value) ?? 0) + countOn(info));
    }
    const least = domains.size < constraint.minDomains ? 0 : Math.min(...domains.values());
    const self = constraint.matchesSelf ? 1 : 0;
    return { constraint, domains, least, self };
  });
  return (info: NodeInfo) => {
    for (const { constraint, domains, least, self } of counted) {
      const value = constraint.domainOf(info);
      if (value === undefined) return unlabelled;
      if ((domains.get(value) ?? 0) + self - least > constraint.maxSkew) return skewed;
    }
    return undefined;
  };
}

/** Scores nodes by the cost of their crowding: the cheapest gets 100. */
function scoreBy(
  pod: PodInfo,
  constraints: readonly Constraint[],
  nodes: readonly NodeInfo[],
  snapshot: SchedulerSnapshot,
  needsAllKeys: boolean,
): NodeScorer {
  const competes = (info: NodeInfo): boolean => !needsAllKeys || hasAllKeys(info, constraints);
  const rivals = needsAllKeys ? nodes.filter(competes) : nodes;
  const terms = constraints.map((constraint) => {
    const { loadOf, breadth } = measureCrowding(pod, constraint, rivals, snapshot);
    return {
      domainOf: constraint.domainOf,
      loadOf,
      factor: Math.log(breadth + 2),
      base: constraint.maxSkew - 1,
    };
  });
  let [lowest, highest] = [Infinity, 0];
  const costs = nodes.map((info) => {
    if (!competes(info)) return undefined;
    let sum = 0;
    for (const { domainOf, loadOf, factor, base } of terms)
      if (domainOf(info) !== undefined) sum += loadOf(info) * factor + base;
    const cost = Math.round(sum);
    if (cost < lowest) lowest = cost;
    if (cost > highest) highest = cost;
    return cost;
  });
  return {
    of: (_, position) => {
      const cost = costs[position];
      if (cost === undefined) return 0;
      return cost === lowest
        ? maxScore
        : Math.floor((maxScore * (highest + lowest - cost)) / highest);
    },
  };
}

interface Crowding {
  /** Returns the number of matching Pods in a node's domain. */
  readonly loadOf: (info: NodeInfo) => number;
  /** The number of domains to choose from. */
  readonly breadth: number;
}

const noCrowding: Crowding = { loadOf: () => 0, breadth: 1 };

function measureCrowding(
  pod: PodInfo,
  constraint: Constraint,
  rivals: readonly NodeInfo[],
  snapshot: SchedulerSnapshot,
): Crowding {
  const { key, domainOf, counts } = constraint;
  // Most clusters have no zones, and need not be scanned for them.
  if (!rivals.some(domainOf)) return noCrowding;
  const countOn = counter(pod, constraint, snapshot);
  if (key === hostname) return { loadOf: countOn, breadth: rivals.length };
  const loads = new Map<string, number>();
  for (const info of rivals) loads.set(domainOf(info) ?? '', 0);
  const breadth = loads.size;
  for (const info of snapshot.nodes) {
    const count = countOn(info);
    if (count === 0 || !counts(info)) continue;
    const domain = domainOf(info) ?? '';
    loads.set(domain, (loads.get(domain) ?? 0) + count);
  }
  return { loadOf: (info) => loads.get(domainOf(info) ?? '') ?? 0, breadth };
}
