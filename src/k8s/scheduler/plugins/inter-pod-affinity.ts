/**
 * Inter-Pod affinity and anti-affinity. Upstream: plugins/interpodaffinity (filtering.go,
 * scoring.go).
 */
import type { Pod, PodAffinityTerm } from '../../../api/types.gen.ts';
import { selectorMatches, type ReconcileView } from '../../client/index.ts';
import type { SchedulerSnapshot } from '../cache.ts';
import type { NodeInfo, PodInfo } from '../node-info.ts';
import { maxScore, type SchedulerPlugin, rejection } from '../plugin.ts';

export const noAffinity = rejection(true, "node(s) didn't match pod affinity rules");
export const noAntiAffinity = rejection(false, "node(s) didn't match pod anti-affinity rules");
const existingAntiAffinity = rejection(
  false,
  "node(s) didn't satisfy existing pods anti-affinity rules",
);

/** The weight of existing Pods' required affinity (HardPodAffinityWeight). */
const hardWeight = 1;

type MatchesPod = (pod: Pod) => boolean;

/** Compiles an affinity term of `owner` into a predicate on other Pods. */
function compileTerm(term: PodAffinityTerm, owner: Pod, view: ReconcileView): MatchesPod {
  const { labelSelector, namespaceSelector } = term;
  const matches = selectorMatches(labelSelector);
  const named = term.namespaces ?? [];
  const home =
    named.length === 0 && namespaceSelector === undefined ? owner.metadata.namespace : undefined;
  const inSpace = namespaceSelector === undefined ? undefined : selectorMatches(namespaceSelector);
  return ({ metadata: { namespace = '', labels = {} } }) => {
    const isInSpace =
      namespace === home ||
      named.includes(namespace) ||
      (inSpace?.(view.get('Namespace', namespace)?.metadata.labels) ?? false);
    return isInSpace && matches(labels);
  };
}

const topologyOf = ({ node }: NodeInfo, key: string): string | undefined => {
  const value = node.metadata.labels?.[key];
  return value === undefined ? undefined : `${key}=${value}`;
};

/** Returns the part of a memo's key that stands for a Pod's labels and those of all namespaces. */
function labelsKey({ group }: PodInfo, view: ReconcileView): string {
  const namespaces = view.of('Namespace').list();
  return `${group} ${namespaces.map(({ metadata }) => metadata.resourceVersion)}`;
}

/** Returns the domains that have a Pod which matches all of the terms. */
function domainsWithPods(
  key: string,
  terms: readonly PodAffinityTerm[],
  owner: PodInfo,
  { nodes, memos }: SchedulerSnapshot,
  view: ReconcileView,
): Set<string> {
  const tests = terms.map((term) => compileTerm(term, owner.pod, view));
  const hasPod = memos.memoize(`has ${JSON.stringify(terms)} ${labelsKey(owner, view)}`, (info) =>
    [...info.pods.values()].some(({ pod }) => tests.every((test) => test(pod))),
  );
  const valueOf = memos.label(key);
  const domains = new Set<string>();
  for (const info of nodes) {
    const value = valueOf(info);
    if (value !== undefined && hasPod(info)) domains.add(value);
  }
  return domains;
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
    info.hasAffinity || snapshot.nodesWithAffinity.size > 0
      ? scoreBy(info, snapshot, view)
      : undefined,
};

function filterBy(
  owner: PodInfo,
  required: readonly PodAffinityTerm[],
  snapshot: SchedulerSnapshot,
  view: ReconcileView,
) {
  const { pod, antiAffinity } = owner;
  const occupied = (key: string, terms: readonly PodAffinityTerm[]) => ({
    valueOf: snapshot.memos.label(key),
    domains: domainsWithPods(key, terms, owner, snapshot, view),
  });
  const forbidden = forbiddenDomains(owner, snapshot, view);
  const near = required.map(({ topologyKey }) => occupied(topologyKey, required));
  const away = antiAffinity.map((term) => occupied(term.topologyKey, [term]));
  // The first Pod of a group with affinity to itself must be allowed on some node.
  const isFirst =
    near.every(({ domains }) => domains.size === 0) &&
    required.every((term) => compileTerm(term, pod, view)(pod));
  return (info: NodeInfo) => {
    for (const { valueOf, domains } of near) {
      const value = valueOf(info);
      if (value === undefined || !(isFirst || domains.has(value))) return noAffinity;
    }
    for (const { valueOf, domains } of away) {
      const value = valueOf(info);
      if (value !== undefined && domains.has(value)) return noAntiAffinity;
    }
    for (const [key, domains] of forbidden) {
      const value = info.node.metadata.labels?.[key];
      if (value !== undefined && domains.has(value)) return existingAntiAffinity;
    }
    return undefined;
  };
}

/** Returns the domains that existing Pods' anti-affinity forbids for this Pod, by topology key. */
function forbiddenDomains(
  incoming: PodInfo,
  { nodes, memos }: SchedulerSnapshot,
  view: ReconcileView,
): Map<string, Set<string>> {
  const keysOn = memos.memoize(`forbids ${labelsKey(incoming, view)}`, (info) =>
    [...info.podsWithAntiAffinity.values()].flatMap(({ pod, antiAffinity }) =>
      antiAffinity
        .filter((term) => compileTerm(term, pod, view)(incoming.pod))
        .map(({ topologyKey }) => topologyKey),
    ),
  );
  const domains = new Map<string, Set<string>>();
  for (const info of nodes) {
    for (const key of keysOn(info)) {
      const value = info.node.metadata.labels?.[key];
      if (value !== undefined) domains.set(key, (domains.get(key) ?? new Set<string>()).add(value));
    }
  }
  return domains;
}

/** Returns what a node's Pods add to the score of each domain, for the incoming Pod. */
function weightsOn(
  node: NodeInfo,
  incoming: Pod,
  preferences: readonly Preference[],
  view: ReconcileView,
): readonly (readonly [domain: string, weight: number])[] {
  const weights = new Map<string, number>();
  const add = (key: string, weight: number) => {
    const domain = topologyOf(node, key);
    if (domain !== undefined) weights.set(domain, (weights.get(domain) ?? 0) + weight);
  };
  for (const { key, weight, test } of preferences) {
    for (const { pod } of node.pods.values()) if (test(pod)) add(key, weight);
  }
  for (const { pod } of node.podsWithAffinity.values()) {
    for (const { key, weight, test } of [...preferredTerms(pod, view), ...requiredTerms(pod, view)])
      if (test(incoming)) add(key, weight);
  }
  return [...weights];
}

function scoreBy(info: PodInfo, snapshot: SchedulerSnapshot, view: ReconcileView) {
  const { nodes, nodesWithAffinity, memos } = snapshot;
  const { pod } = info;
  const preferences = preferredTerms(pod, view);
  const terms = preferences.length === 0 ? '' : JSON.stringify(pod.spec.affinity);
  const weightsOf = memos.memoize(`weights ${terms} ${labelsKey(info, view)}`, (node) =>
    weightsOn(node, pod, preferences, view),
  );
  const scores = new Map<string, number>();
  for (const node of preferences.length === 0 ? nodesWithAffinity : nodes) {
    for (const [domain, weight] of weightsOf(node))
      scores.set(domain, (scores.get(domain) ?? 0) + weight);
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
