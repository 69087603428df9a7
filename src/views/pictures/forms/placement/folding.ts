/** Chooses the nodes and Pods that there is room for. */
import { isPodReady } from '../../../../api/kinds/pod/queries.ts';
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
  return items
    .map((item, index) => ({ item, index, rank: rankOf(item) }))
    .toSorted((a, b) => b.rank - a.rank)
    .slice(0, count)
    .toSorted((a, b) => a.index - b.index)
    .map(({ item }) => item);
}

export const isNamed = ({ name, node }: NodeFacts, { context }: Facts): boolean =>
  context.machines.includes(name) || (node !== undefined && context.objects.includes(node));

export function shownNodes(
  nodes: readonly NodeFacts[],
  facts: Facts,
  { maxNodes }: Density,
): readonly NodeFacts[] {
  const used = new Set(facts.pods.map(({ machine }) => machine));
  const changed = new Set(facts.pods.map(({ machine, changedAt }) => changedAt && machine));
  return keep(nodes, maxNodes, (node) =>
    isNamed(node, facts)
      ? 4
      : node.fault || node.back || !node.isReady
        ? 3
        : changed.has(node.name)
          ? 2
          : Number(used.has(node.name)),
  );
}

export const podsOn = (name: string, { pods }: Facts): PlacedPod[] =>
  pods.filter(({ machine }) => machine === name);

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
    if (hasAnswered(each, facts)) return 6;
    if (examples.includes(each)) return each.isGone ? 4 : 5;
    if (each.isGone) return 0;
    return isPodReady(each.pod) ? (each.changedAt ? 2 : 1) : 3;
  });
}
