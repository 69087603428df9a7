/** The nodes and Pods of each zone, as counts. */
import { zoneLabel } from '../../../../host/fleet/fleet.ts';
import { box, grid, row, space, text } from '../../../../lib/picture/items.ts';
import type { Phrase } from '../../../../lib/picture/phrase.ts';
import type { Arrangement, Group, Item, Tone } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/placement.ts';
import { shorten } from '../../object-items.ts';
import type { Facts } from './facts.ts';
import { podsOn } from './folding.ts';
import type { NodeFacts } from './node-facts.ts';

interface Count {
  readonly caption: Phrase;
  readonly count: number;
  readonly tone: Tone;
  readonly isOfPods?: true;
}

const maxZones = 3;

export function arrangeZones(facts: Facts): Arrangement[] {
  const zones = new Map<string, NodeFacts[]>();
  for (const node of facts.nodes) {
    const zone = node.node?.metadata.labels?.[zoneLabel];
    if (zone === undefined) continue;
    if (!zones.has(zone)) zones.set(zone, []);
    zones.get(zone)?.push(node);
  }
  const counted = [...zones]
    .toSorted(([a], [b]) => a.localeCompare(b))
    .slice(0, maxZones)
    .map(([name, nodes]) => [name, countsOf(nodes, facts)] as const);
  const largest = (ofPods: boolean | undefined): number =>
    Math.max(
      1,
      ...counted.flatMap(([, counts]) =>
        counts.flatMap(({ count, isOfPods }) => (isOfPods === ofPods ? count : [])),
      ),
    );
  const zoneBox = (name: string, counts: readonly Count[], width: number): Group =>
    box(
      'area',
      [
        row([text('caption', say('zone')), text('name', shorten(name, 18))]),
        grid(
          width > 0 ? 3 : 2,
          counts.flatMap(({ caption, count, tone, isOfPods }): Item[] => [
            text('focus', String(count), { tone }),
            text('caption', caption),
            ...(width > 0
              ? [{ type: 'meter', share: count / largest(isOfPods), width, tone } as const]
              : []),
          ]),
          { align: 'start', gap: [8, width > 0 ? 6 : 2] },
        ),
        { ...row([space()]), grows: true },
      ],
      { id: `zone/${name}`, names: [name, 'zone'], padding: width > 0 ? [14, 12] : [7, 6] },
    );
  return [140, 50, 0].map((width) => ({
    root: row(
      counted.map(([name, counts]) => zoneBox(name, counts, width)),
      { gap: width > 0 ? 16 : 6 },
    ),
    links: [],
  }));
}

/** Leaves out the counts of zero, except those of ready nodes and Pods. */
function countsOf(nodes: readonly NodeFacts[], facts: Facts): Count[] {
  const pods = nodes.flatMap(({ name }) => podsOn(name, facts));
  const living = pods.filter(({ isGone, pod }) => !isGone && !pod.metadata.deletionTimestamp);
  const ofNodes = (caption: Phrase, tone: Tone, test: (node: NodeFacts) => unknown): Count => ({
    ...{ caption, tone },
    count: nodes.filter(test).length,
  });
  const ofPods = (caption: Phrase, tone: Tone, { length }: readonly unknown[]): Count => ({
    ...{ caption, tone },
    count: length,
    isOfPods: true,
  });
  const evicting = ({ taints: [first] }: NodeFacts): boolean => first?.effect === 'NoExecute';
  const isOutOfService = ({ taints }: NodeFacts): boolean =>
    taints.some(({ key }) => key.endsWith('/out-of-service'));
  const some = (...counts: Count[]): Count[] => counts.filter(({ count }) => count > 0);
  return [
    ofNodes(say('readyNodes'), 'ready', ({ isReady }) => isReady),
    ...some(
      ofNodes(say('nodesWithoutPower'), 'failed', ({ fault }) => fault === 'poweredOff'),
      ofNodes(
        say('nodesWithTaint', 'NoExecute'),
        'warning',
        (each) => evicting(each) && !isOutOfService(each),
      ),
      ofNodes(say('nodesWithTaint', 'out-of-service'), 'warning', isOutOfService),
    ),
    ofPods(
      say('readyPods'),
      'ready',
      living.filter(({ isReady }) => isReady),
    ),
    ...some(
      ofPods(
        say('unreadyPods'),
        'failed',
        living.filter(({ isReady }) => !isReady),
      ),
      ofPods(
        say('terminatingPods'),
        'warning',
        pods.filter(({ isGone, pod }) => !isGone && pod.metadata.deletionTimestamp),
      ),
    ),
  ];
}
