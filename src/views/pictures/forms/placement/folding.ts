/** Chooses the nodes and Pods that there is room for. */
import { text } from '../../../../lib/picture/items.ts';
import type { Group, Text } from '../../../../lib/picture/picture.ts';
import { say as common } from '../../../../lib/picture/words/all-forms.ts';
import type { Facts } from './facts.ts';
import type { NodeFacts } from './node-facts.ts';
import type { PlacedPod } from './pod-facts.ts';

export interface Density {
  readonly maxNodes: number;
  /** For each node. */
  readonly maxPods: number;
  readonly podColumns: number;
  /** `tight` has less padding. `least` also has fewer words. */
  readonly detail: 'full' | 'tight' | 'least';
}

export const paddingOf = ({ detail }: Density): Group['padding'] =>
  ({ full: undefined, tight: [10, 6] as const, least: [8, 4] as const })[detail];

export const moreText = (count: number): Text | false =>
  count > 0 && text('caption', common('more', count));

/** Returns the items with the highest ranks, in their own order. */
function keep<T>(items: readonly T[], count: number, rankOf: (item: T) => number): readonly T[] {
  if (items.length <= count) return items;
  const byRank: T[][] = [];
  for (const item of items) {
    const peers = (byRank[rankOf(item)] ??= []);
    if (peers.length < count) peers.push(item);
  }
  const kept = byRank.filter(Boolean).toReversed().flat().slice(0, count);
  return items.filter((item) => kept.includes(item));
}

export const isNamed = ({ name, node }: NodeFacts, { context }: Facts): boolean =>
  context.machines.includes(name) || (node !== undefined && context.objects.includes(node));

export function shownNodes(
  nodes: readonly NodeFacts[],
  facts: Facts,
  { maxNodes }: Density,
): readonly NodeFacts[] {
  return keep(nodes, maxNodes, (node) =>
    isNamed(node, facts)
      ? 4
      : node.fault || node.back || !node.isReady
        ? 3
        : podsOn(node.name, facts).some(({ changedAt }) => changedAt)
          ? 2
          : Number(facts.podsByMachine.has(node.name)),
  );
}

export const podsOn = (name: string, { podsByMachine }: Facts): readonly PlacedPod[] =>
  podsByMachine.get(name) ?? [];

export const hasAnswered = ({ pod }: PlacedPod, { page }: Facts): boolean =>
  page?.by.at(-1)?.pod?.uid === pod.metadata.uid;

/** Keeps one Pod for each kind of change, then those that are not ready or have changed. */
export function shownPods(
  pods: readonly PlacedPod[],
  facts: Facts,
  count: number,
): readonly PlacedPod[] {
  const examples = (['exit', 'createdAt', 'deletedAt'] as const).map((key) =>
    pods.findLast((each) => each[key]),
  );
  return keep(pods, count, (each) => {
    if (facts.page && hasAnswered(each, facts)) return 6;
    if (facts.refusals.has(each.pod.metadata.name)) return 6;
    if (examples.includes(each)) return each.isGone ? 4 : 5;
    if (each.isGone) return 0;
    return each.isReady ? (each.changedAt ? 2 : 1) : 3;
  });
}
