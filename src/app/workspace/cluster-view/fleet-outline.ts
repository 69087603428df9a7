/**
 * The hollow nodes as a text outline. Each zone is a summary that expands into ranges of nodes, and
 * each range into its nodes, so that a few keys reach any of thousands.
 */
import {
  type Census,
  type Counts,
  countsOf,
  type HollowNode,
} from '../../../scene/fleet/census.ts';
import { zoneKey } from '../../../scene/fleet/compose-fleet.ts';
import {
  type FleetMessages,
  formatCount,
  nodeProblemTexts,
  unreadyPodTexts,
} from '../../../scene/fleet/messages.ts';
import { machineKey } from '../../../scene/frame.ts';
import type { OutlineNode } from './outline.ts';

const NODES_PER_RANGE = 50;

export function fleetOutline(
  { zones }: Census,
  expanded: ReadonlySet<string>,
  messages: FleetMessages,
): OutlineNode[] {
  const folding = (id: string, text: string, children: () => OutlineNode[]): OutlineNode => ({
    id,
    text,
    isExpanded: expanded.has(id),
    children: expanded.has(id) ? children() : [],
  });
  const leaves = (nodes: readonly HollowNode[]): OutlineNode[] =>
    nodes.map((node) => {
      const key = machineKey(node.view.name);
      return { id: key, key, text: nodeText(node, messages), children: [] };
    });
  const ranges = (nodes: readonly HollowNode[]): OutlineNode[] =>
    Array.from({ length: Math.ceil(nodes.length / NODES_PER_RANGE) }, (_, index) => {
      const range = nodes.slice(index * NODES_PER_RANGE, (index + 1) * NODES_PER_RANGE);
      const [first, last] = [range[0]?.view.name, range.at(-1)?.view.name];
      const text = summaryOf(`${first} – ${last}`, countsOf(range), messages);
      return folding(`range/${first}`, text, () => leaves(range));
    });
  return zones.map((zone) => {
    const key = zoneKey(zone.name);
    const nodes = zone.nodes.filter(({ view }) => view.nodeStatus !== undefined);
    const children = () => (nodes.length > NODES_PER_RANGE ? ranges(nodes) : leaves(nodes));
    return { ...folding(key, summaryOf(zone.name, zone, messages), children), key };
  });
}

function summaryOf(name: string, counts: Counts, messages: FleetMessages): string {
  const problems = nodeProblemTexts(counts, messages);
  return [
    name,
    messages.hollowNodes(formatCount(counts.nodeCount)),
    ...(problems.length > 0 ? problems : [messages.allReady]),
    ...podTexts(counts, messages),
  ].join(', ');
}

/** Describes a node: `hollow-7, hollow node, Ready, 10 Pods Ready`. */
export function nodeText(node: HollowNode, messages: FleetMessages): string {
  const { name, nodeStatus = '' } = node.view;
  const power = node.off ? [messages.poweredOff] : [];
  const pods = podTexts(countsOf([node]), messages);
  return [name, messages.hollowNode, nodeStatus, ...power, ...pods].join(', ');
}

const podTexts = (counts: Counts, messages: FleetMessages): string[] => [
  messages.podsThatAre.ready(formatCount(counts.pods.ready)),
  ...unreadyPodTexts(counts, messages),
];
