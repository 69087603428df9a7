/** Arranges a way: down through one column of devices and up through another, with the entries between them. */
import { column, foldable, grid, type Items, row, text } from '../../../../../lib/picture/items.ts';
import type { Group, Link } from '../../../../../lib/picture/picture.ts';
import { say } from '../../../../../lib/picture/words/overlay.ts';
import { nodeCard } from '../../../cards.ts';
import { shortName, shorten } from '../../../object-items.ts';
import { stack } from '../items.ts';
import { entryBox, replyEndOf, type Scene, stationBox, toneOf } from './boxes.ts';
import { briefEntries } from './entries.ts';
import type { Station } from './way.ts';

/** The stations of each machine. One outside the cluster stands for its devices. */
function legsOf(way: readonly Station[]): Station[][] {
  const legs: Station[][] = [];
  for (const station of way) {
    const leg = legs.at(-1);
    if (leg?.[0]?.machine === station.machine) leg.push(station);
    else legs.push([station]);
  }
  return legs;
}

const nodeBox = (machine: string, rows: Items): Group =>
  nodeCard(machine, rows, {
    tone: 'node',
    verticalAlign: 'start',
    grows: true,
    gap: 3,
    padding: 'slim',
  });

/** Returns the links between neighbouring stations. `wire` is the first station after the wire. */
function wayLinks({ way, replyWay, drop, context }: Scene, wire: Station | undefined): Link[] {
  const hasPacket = way.some(({ hops }) => hops.length > 0);
  return way.slice(1).flatMap((to, index): Link[] => {
    const from = way[index] as Station;
    const isWire = to === wire;
    const isPassed = to.hops.length > 0 || (to === drop?.station && !drop.isReply);
    // The packet did not leave this machine, so nothing says which way it would have taken.
    if (hasPacket && isWire && !isPassed && from.hops.at(-1)?.where !== 'wire') return [];
    const axis = isWire ? 'x' : 'y';
    const isPair = context.fields.has('index') && (from.pod ?? to.pod) !== undefined;
    const label = isWire
      ? text('caption', say('network'), { tone: 'node', priority: 'low' })
      : isPair
        ? text('caption', say('vethPair'), { names: ['veth-pair'] })
        : undefined;
    const forth: Link = {
      from: from.id,
      // An arrow from above would cross the node's name.
      to: from.machine !== to.machine && !isWire ? `machine/${to.machine}` : to.id,
      style: isPassed ? 'path' : 'relation',
      axis,
      isBroken: isPassed && to.hops.length === 0,
      label,
    };
    if (!replyWay.has(from) || !replyWay.has(to)) return [forth];
    const [start, end] = isWire ? ['far-foot', 'near-foot'] : [replyEndOf(to), replyEndOf(from)];
    return [forth, { from: start, to: end, style: 'dashed', axis, tone: 'ready' }];
  });
}

function devicesBesideEntries(scene: Scene): Group {
  const { way, entries, context } = scene;
  const legs = legsOf(way);
  const origin = context.observer.nodeOn(way[0]?.machine ?? '') ? undefined : legs.shift()?.[0];
  const [near = [], far] = legs.slice(-2);
  const machine = near[0]?.machine ?? '';
  const stackOf = (stations: readonly Station[]): Group =>
    stack(
      stations.map((each) => stationBox(each, scene)),
      [],
    );
  const cards =
    entries.length > 0
      ? column([...entries.map((entry, index) => entryBox(entry, index, scene)), column([])], {
          gap: 8,
        })
      : column([], { minWidth: 160, priority: 'low' });
  const links = [
    ...wayLinks(scene, far?.[0]),
    ...entries.flatMap(({ station, field }, index): Link | [] =>
      station
        ? { from: `entry-${index}`, to: station.id, style: 'relation', axis: 'x', addedIn: field }
        : [],
    ),
  ];
  const turn = near.findIndex(({ device }) => device?.kind === 'bridge');
  if (!far && near[0]?.pod && near.at(-1)?.pod && turn > 0) {
    const sides = row(
      [stackOf(near.slice(0, turn)), cards, stackOf(near.slice(turn + 1).toReversed())],
      { gap: 'wide' },
    );
    const bridge = stationBox(near[turn] as Station, scene);
    return {
      ...nodeBox(machine, [stack([sides, bridge], [])]),
      // The bridge is as wide as the node, so a reply's arrows cannot meet it at one end.
      links: links.map((link) => {
        const [from = '', to = ''] = [link.from, link.to].map((id) =>
          id === replyEndOf(near[turn] as Station) ? bridge.id : id,
        );
        return { ...link, from, to, axis: to === bridge.id ? 'y' : link.axis };
      }),
    };
  }
  const foot = (id: string): Group => column([], { id });
  const nearNode = nodeBox(machine, [stackOf(near), foot('near-foot')]);
  const left = origin ? column([stationBox(origin, scene), nearNode], { gap: 22 }) : nearNode;
  const right =
    far && nodeBox(far[0]?.machine ?? '', [stackOf(far.toReversed()), foot('far-foot')]);
  const middle = column([{ ...cards, grows: true }, far && column([], { minHeight: 40 })]);
  return row([left, middle, right], { gap: 'wide', links });
}

function stationName(station: Station, scene: Scene): Group {
  const { pod, name, id } = station;
  const words = pod ? shortName(pod, 10) : name.replace(/^veth\w+/, 'veth…');
  return row([text('value', words, { tone: toneOf(station, scene) })], {
    id,
    key: pod?.metadata.uid,
  });
}

/** The way as one line for each machine, above the entries. */
function wayAboveEntries(whole: Scene): Group {
  const scene = { ...whole, entries: briefEntries(whole.entries) };
  const lines = legsOf(scene.way).flatMap((leg) => [
    text('name', shorten(leg[0]?.machine ?? '', 13), { tone: 'node' }),
    row(
      leg
        .filter(({ pod, name }) => pod ?? name)
        .flatMap((station, index) => [
          index > 0 && text('caption', '›'),
          stationName(station, scene),
        ]),
      { gap: 4, align: 'start' },
    ),
  ]);
  const cards = scene.entries.map((entry, index) => entryBox(entry, index, scene));
  const priority = cards.length > 0 ? 'high' : undefined;
  return column([
    grid(2, lines, { gap: [10, 0], align: 'start', padding: [0, 5], priority }),
    ...cards,
  ]);
}

export const arrangeDevices = (scene: Scene): Group =>
  scene.way.length > 0
    ? foldable('medium', devicesBesideEntries(scene), wayAboveEntries(scene))
    : wayAboveEntries(scene);
