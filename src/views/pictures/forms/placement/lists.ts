/** Lists nodes and Pods. Those that are named, failing or changed are the last to be folded away. */
import { column, foldable } from '../../../../lib/picture/items.ts';
import { list, type ListOptions, moreText } from '../../../../lib/picture/list.ts';
import type { Group, Item } from '../../../../lib/picture/picture.ts';
import type { Facts } from './facts.ts';
import type { NodeFacts } from './node-facts.ts';
import type { PlacedPod } from './pod-facts.ts';

export const isNamed = ({ name, node }: NodeFacts, { context }: Facts): boolean =>
  context.machines.includes(name) || (node !== undefined && context.objects.includes(node));

export const podsOn = (name: string, { podsByMachine }: Facts): readonly PlacedPod[] =>
  podsByMachine.get(name) ?? [];

export const hasAnswered = ({ pod }: PlacedPod, { page }: Facts): boolean =>
  page?.by.at(-1)?.pod?.uid === pod.metadata.uid;

/** Returns the workers, and each control plane node that is named or has one of the Pods. */
export function workersOf(facts: Facts): readonly NodeFacts[] {
  const { nodes } = facts;
  if (nodes.every(({ isControlPlane }) => isControlPlane)) return nodes;
  return nodes.filter(
    (node) => !node.isControlPlane || isNamed(node, facts) || facts.podsByMachine.has(node.name),
  );
}

export function nodeList(
  nodes: readonly NodeFacts[],
  facts: Facts,
  draw: (node: NodeFacts) => Item,
  options?: ListOptions<NodeFacts>,
): Group {
  function sortOf(node: NodeFacts): number {
    const pods = podsOn(node.name, facts);
    if (node.fault || node.back || !node.isReady) return 0;
    if (pods.some(({ changedAt }) => changedAt)) return 1;
    if (isNamed(node, facts) && !node.isControlPlane) return 2;
    return pods.length > 0 ? 3 : node.isControlPlane ? 5 : 4;
  }
  const listOf = (some: readonly NodeFacts[]): Group =>
    list(some, draw, { places: 4, fewest: 2, sortOf, ...options });
  const all = column([listOf(nodes)]);
  if (nodes.length < 3) return all;
  // To count one node below the others takes less room than to draw it beside them.
  const first = [0, 1, 2, 3, 4, 5]
    .flatMap((sort) => nodes.filter((node) => sortOf(node) === sort))
    .slice(0, 2);
  const two = listOf(nodes.filter((node) => first.includes(node)));
  return foldable('high', all, column([two, moreText(nodes.length - 2)]));
}

/** Keeps one Pod for each kind of change, then those that are not ready or have changed. */
export function podList(
  pods: readonly PlacedPod[],
  facts: Facts,
  draw: (pod: PlacedPod) => Item,
  options?: ListOptions<PlacedPod>,
): Group | false {
  const examples = (['exit', 'createdAt', 'deletedAt'] as const).map((key) =>
    pods.findLast((each) => each[key]),
  );
  function sortOf(each: PlacedPod): number {
    if (hasAnswered(each, facts) || facts.refusals.has(each.pod.metadata.name)) return 0;
    if (examples.includes(each)) return 1 + examples.indexOf(each);
    if (each.isGone) return 7;
    return each.isReady ? (each.changedAt ? 5 : 6) : 4;
  }
  return pods.length > 0 && list(pods, draw, { places: 6, sortOf, keepsSize: true, ...options });
}
