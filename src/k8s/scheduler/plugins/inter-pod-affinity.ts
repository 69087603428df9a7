/**
 * Inter-Pod affinity and anti-affinity. Upstream: plugins/interpodaffinity (filtering.go,
 * scoring.go).
 */
import type { Pod, PodAffinityTerm } from '../../../api/types.gen.ts';
import { selectorMatches, type ReconcileView } from '../../client/index.ts';
import type { SchedulerSnapshot } from '../cache.ts';
import type { NodeInfo, PodInfo } from '../node-info.ts';
import { maxScore, type SchedulerPlugin, rejection } from '../plugin.ts';

const noAffinity = rejection(true, "node(s) didn't match pod affinity rules");
const noAntiAffinity = rejection(false, "node(s) didn't match pod anti-affinity rules");
const existingAntiAffinity = rejection(
  false,
  "node(s) didn't satisfy existing pods anti-affinity rules",
);

/** The weight of existing Pods' required affinity (HardPodAffinityWeight). */
const hardWeight = 1;

type MatchesPod = (pod: Pod) => boolean;

/** Compiles an affinity term of `owner` into a predicate on other Pods. */
function compileTerm(term: PodAffinityTerm, owner: Pod, view: ReconcileView): MatchesPod {
  const { labelSelector, namespaceSelector, matchLabelKeys = [], mismatchLabelKeys = [] } = term;
  const matches = selectorMatches(labelSelector);
  const own = owner.metadata.labels ?? {};
  const named = term.namespaces ?? [];
  const home =
    named.length === 0 && namespaceSelector === undefined ? owner.metadata.namespace : undefined;
  const inSpace = namespaceSelector === undefined ? undefined : selectorMatches(namespaceSelector);
  return ({ metadata: { namespace = '', labels = {} } }) => {
    const isInSpace =
      namespace === home ||
      named.includes(namespace) ||
      (inSpace?.(view.get('Namespace', namespace)?.metadata.labels) ?? false);
    return (
      isInSpace &&
      matches(labels) &&
      matchLabelKeys.every((key) => own[key] === undefined || labels[key] === own[key]) &&
      mismatchLabelKeys.every((key) => own[key] === undefined || labels[key] !== own[key])
    );
  };
}

const topologyOf = ({ node }: NodeInfo, key: string): string | undefined => {
  const value = node.metadata.labels?.[key];
  return value === undefined ? undefined : `${key}=${value}`;
};

/** Counts the Pods that pass `test`, by topology domain. */
function countByTopology(
  nodes: readonly NodeInfo[],
  key: string,
  test: MatchesPod,
): Map<string, number> {
  const counts = new Map<string, number>();
  for (const info of nodes) {
    const domain = topologyOf(info, key);
    if (domain === undefined) continue;
    for (const { pod } of info.pods.values()) {
      if (test(pod)) counts.set(domain, (counts.get(domain) ?? 0) + 1);
    }
  }
  return counts;
}

export const interPodAffinity: SchedulerPlugin = {
  name: 'InterPodAffinity',
  weight: 2,
  requeueOn: ['node added', 'node updated', 'pod added', 'pod deleted'],
  filter: (info, snapshot, view) => {
    const required =
      info.pod.spec.affinity?.podAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
    if (
      required.length === 0 &&
      info.antiAffinity.length === 0 &&
      !snapshot.hasPodsWithAntiAffinity
    ) {
      return undefined;
    }
    return filterBy(info, required, snapshot, view);
  },
  score: (info, snapshot, _nodes, view) =>
    info.hasAffinity || snapshot.hasPodsWithAffinity ? scoreBy(info, snapshot, view) : undefined,
};

function filterBy(
  { pod, antiAffinity }: PodInfo,
  required: readonly PodAffinityTerm[],
  snapshot: SchedulerSnapshot,
  view: ReconcileView,
) {
  const { nodes } = snapshot;
  const forbidden = forbiddenDomains(pod, nodes, view);
  const wanted = required.map((term) => ({
    key: term.topologyKey,
    test: compileTerm(term, pod, view),
  }));
  const all: MatchesPod = (other) => wanted.every(({ test }) => test(other));
  const near = wanted.map(({ key }) => ({ key, counts: countByTopology(nodes, key, all) }));
  const away = antiAffinity.map((term) => ({
    key: term.topologyKey,
    counts: countByTopology(nodes, term.topologyKey, compileTerm(term, pod, view)),
  }));
  // The first Pod of a group with affinity to itself must be allowed on some node.
  const isFirst = near.every(({ counts }) => counts.size === 0) && all(pod);
  return (info: NodeInfo) => {
    const isNear = near.every(({ key, counts }) => {
      const domain = topologyOf(info, key);
      return domain !== undefined && (isFirst || (counts.get(domain) ?? 0) > 0);
    });
    if (!isNear) return noAffinity;
    const isCrowded = away.some(({ key, counts }) => counts.has(topologyOf(info, key) ?? ''));
    if (isCrowded) return noAntiAffinity;
    for (const [key, domains] of forbidden) {
      if (domains.has(topologyOf(info, key) ?? '')) return existingAntiAffinity;
    }
    return undefined;
  };
}

/** Returns the domains that existing Pods' anti-affinity forbids for this Pod, by topology key. */
function forbiddenDomains(
  pod: Pod,
  nodes: readonly NodeInfo[],
  view: ReconcileView,
): Map<string, Set<string>> {
  const domains = new Map<string, Set<string>>();
  for (const info of nodes) {
    for (const { pod: other, antiAffinity } of info.podsWithAntiAffinity.values()) {
      for (const term of antiAffinity) {
        const domain = topologyOf(info, term.topologyKey);
        if (domain === undefined || !compileTerm(term, other, view)(pod)) continue;
        const known = domains.get(term.topologyKey) ?? new Set<string>();
        domains.set(term.topologyKey, known.add(domain));
      }
    }
  }
  return domains;
}

function scoreBy(info: PodInfo, { nodes }: SchedulerSnapshot, view: ReconcileView) {
  const scores = new Map<string, number>();
  const add = (node: NodeInfo, key: string, weight: number) => {
    const domain = topologyOf(node, key);
    if (domain !== undefined) scores.set(domain, (scores.get(domain) ?? 0) + weight);
  };
  const mine = preferredTerms(info.pod, view);
  for (const node of nodes) {
    if (mine.length > 0) {
      for (const { pod } of node.pods.values()) {
        for (const { key, weight, test } of mine) if (test(pod)) add(node, key, weight);
      }
    }
    for (const { pod } of node.podsWithAffinity.values()) {
      for (const { key, weight, test } of [
        ...preferredTerms(pod, view),
        ...requiredTerms(pod, view),
      ]) {
        if (test(info.pod)) add(node, key, weight);
      }
    }
  }
  if (scores.size === 0) return undefined;
  const keys = [
    ...new Set([...scores.keys()].map((domain) => domain.slice(0, domain.indexOf('=')))),
  ];
  return {
    of: (node: NodeInfo) =>
      keys.reduce((sum, key) => sum + (scores.get(topologyOf(node, key) ?? '') ?? 0), 0),
    normalize: normalizeRange,
  };
}

interface Preference {
  readonly key: string;
  readonly weight: number;
  readonly test: MatchesPod;
}

function preferredTerms(pod: Pod, view: ReconcileView): Preference[] {
  const { podAffinity, podAntiAffinity } = pod.spec.affinity ?? {};
  const near = podAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? [];
  const away = podAntiAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? [];
  return [
    ...near.map((each) => [each, 1] as const),
    ...away.map((each) => [each, -1] as const),
  ].map(([{ weight, podAffinityTerm }, sign]) => ({
    key: podAffinityTerm.topologyKey,
    weight: sign * weight,
    test: compileTerm(podAffinityTerm, pod, view),
  }));
}

const requiredTerms = (pod: Pod, view: ReconcileView): Preference[] =>
  (pod.spec.affinity?.podAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? []).map(
    (term) => ({ key: term.topologyKey, weight: hardWeight, test: compileTerm(term, pod, view) }),
  );

function normalizeRange(scores: number[]): void {
  const min = Math.min(...scores);
  const range = Math.max(...scores) - min;
  for (let i = 0; i < scores.length; i++) {
    scores[i] = range === 0 ? 0 : Math.floor((maxScore * ((scores[i] ?? 0) - min)) / range);
  }
}
