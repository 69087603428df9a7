/** The nodes and Pods of each zone, as counts. */
import type { ApiObject } from '../../../../api/object.ts';
import { zoneLabel } from '../../../../host/fleet/fleet.ts';
import { box, foldable, grid, row, text } from '../../../../lib/picture/items.ts';
import type { Phrase } from '../../../../lib/picture/phrase.ts';
import type { Group, Item, Tone } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/placement.ts';
import { shorten } from '../../object-items.ts';
import type { Facts } from './facts.ts';
import { podsOn } from './lists.ts';
import type { NodeFacts } from './node-facts.ts';

interface Count {
  readonly caption: Phrase;
  readonly count: number;
  readonly tone: Tone;
  readonly isOfPods?: true;
}

const maxZones = 3;

export function arrangeZones(facts: Facts): Group {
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
    .map(([name, nodes]) => [name, countsOf(nodes, facts), paceOf(nodes, facts)] as const);
  const largest = (ofPods: boolean | undefined): number =>
    Math.max(
      1,
      ...counted.flatMap(([, counts]) =>
        counts.flatMap(({ count, isOfPods }) => (isOfPods === ofPods ? count : [])),
      ),
    );
  function zoneBox([name, counts, pace]: (typeof counted)[number]): Group {
    const cells = counts.flatMap(({ caption, count, tone, isOfPods }): Item[] => {
      const meter = { type: 'meter', share: count / largest(isOfPods), tone } as const;
      const bar = foldable(
        'spacing',
        { ...meter, width: 140 },
        foldable('low', { ...meter, width: 50 }),
      );
      return [text('focus', String(count), { tone }), text('caption', caption), bar];
    });
    const title = row([text('caption', say('zone')), text('name', shorten(name, 18))]);
    const part = { id: `zone/${name}`, names: [name, 'zone'] };
    return box('area', [title, grid(3, cells, { align: 'start' }), ...pace], {
      ...part,
      verticalAlign: 'start',
    });
  }
  return row(counted.map(zoneBox), { wraps: 'rows' });
}

/** Says at which pace the control plane has tainted the lost nodes, and how long after that it evicted a Pod. */
function paceOf(nodes: readonly NodeFacts[], facts: Facts): Item[] {
  const { observer, hidesCauses } = facts.context;
  const versionsOf = (object: ApiObject | undefined) =>
    observer.tracks.objects.get(object?.metadata.uid ?? '')?.versions ?? [];
  const note = (phrase: Phrase): Item =>
    text('caption', phrase, { tone: 'accent', priority: 'high' });
  if (hidesCauses) return [];
  if (nodes.some(isOutOfService)) {
    const isEmpty = nodes.every(({ name }) => podsOn(name, facts).every(({ isGone }) => isGone));
    return isEmpty && nodes.every(isOutOfService) ? [note(say('removedAtOnce'))] : [];
  }
  const tainted = nodes
    .filter(isEvicting)
    .flatMap(({ name, node }) => {
      const at = versionsOf(node).findLast(
        ({ facts: { taints } }, index, all) => taints && !all[index - 1]?.facts['taints'],
      )?.at;
      return at === undefined ? [] : { name, at };
    })
    .sort((a, b) => a.at - b.at);
  const [first, last] = [tainted[0], tainted.at(-1)];
  if (!first || !last || first === last) return [];
  const every = Math.round((last.at - first.at) / (tainted.length - 1) / 1000);
  const [wait] = tainted.flatMap(({ name, at }) =>
    podsOn(name, facts).flatMap(({ pod }) => {
      const eviction = versionsOf(pod).find((version) => version.facts['isDeleted']);
      const isByTaint = eviction?.because?.[0] === '{} tolerates the taints of {} no longer';
      return isByTaint ? Math.round((eviction.at - at) / 1000) : [];
    }),
  );
  return [
    every > 0 && say('taintsEvery', every),
    wait !== undefined && say('evictsAfter', wait),
  ].flatMap((phrase) => (phrase ? note(phrase) : []));
}

const isEvicting = ({ taints: [first] }: NodeFacts): boolean => first?.effect === 'NoExecute';
const isOutOfService = ({ taints }: NodeFacts): boolean =>
  taints.some(({ key }) => key.endsWith('/out-of-service'));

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
  const some = (...counts: Count[]): Count[] => counts.filter(({ count }) => count > 0);
  return [
    ofNodes(say('readyNodes'), 'ready', ({ isReady }) => isReady),
    ...some(
      ofNodes(say('nodesWithoutPower'), 'failed', ({ fault }) => fault === 'poweredOff'),
      ofNodes(
        say('nodesWithTaint', 'NoExecute'),
        'warning',
        (each) => isEvicting(each) && !isOutOfService(each),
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
