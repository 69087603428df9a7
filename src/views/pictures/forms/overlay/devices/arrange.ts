/** Arranges a way: down through one column of devices and up through another, with the entries between them. */
import { box, column, grid, type Items, row, text } from '../../../../../lib/picture/items.ts';
import type { Arrangement, Group, Link } from '../../../../../lib/picture/picture.ts';
import { say } from '../../../../../lib/picture/words/overlay.ts';
import { shortName, shorten } from '../../../object-items.ts';
import { entryBox, replyEndOf, type Scene, stationBox, toneOf } from './boxes.ts';
import type { Station } from './way.ts';

const linkRoom = 21;
const narrowLinkRoom = 19;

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

function nodeBox(machine: string, items: Items): Group {
  const title = row([text('caption', say('node')), text('name', shorten(machine, 18))]);
  return box('machine', [title, ...items], {
    id: `machine/${machine}`,
    key: `machine/${machine}`,
    names: [machine],
    tone: 'node',
    gap: 3,
    padding: [10, 6],
    verticalAlign: 'start',
    grows: true,
  });
}

/** Spreads stations over the whole height. */
const stack = (stations: readonly Station[], scene: Scene): Group =>
  column(
    [
      ...stations.flatMap((station, index) => [
        index > 0 &&
          column([], { grows: true, minHeight: scene.isNarrow ? narrowLinkRoom : linkRoom }),
        stationBox(station, scene),
      ]),
      stations.length === 1 && column([], { grows: true }),
    ],
    { gap: 0, grows: true, verticalAlign: 'start' },
  );

/** Returns the links between neighbouring stations. `wire` is the first station after the wire. */
function wayLinks(
  { way, replyWay, drop, context }: Scene,
  wire: Station | undefined,
  hasLabels: boolean,
): Link[] {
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
      ? text('caption', say('network'), { tone: 'node' })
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
      label: hasLabels ? label : undefined,
    };
    if (!replyWay.has(from) || !replyWay.has(to)) return [forth];
    const [start, end] = isWire ? ['far-foot', 'near-foot'] : [replyEndOf(to), replyEndOf(from)];
    return [forth, { from: start, to: end, style: 'dashed', axis, tone: 'ready' }];
  });
}

/** @param length the number of characters that fit a line of an entry. */
export function arrangeDevices(scene: Scene, length: number, isRoomy: boolean): Arrangement {
  const { way, entries, context } = scene;
  const legs = legsOf(way);
  const origin = context.observer.nodeOn(way[0]?.machine ?? '') ? undefined : legs.shift()?.[0];
  const [near = [], far] = legs.slice(-2);
  const machine = near[0]?.machine ?? '';
  const cards = column(
    [
      ...entries.map((entry, index) => entryBox(entry, index, scene, length)),
      entries.length === 1 && column([]),
    ],
    { gap: 8, minWidth: isRoomy ? 200 : 0 },
  );
  const links = [
    ...wayLinks(scene, far?.[0], isRoomy || entries.length > 0),
    ...entries.flatMap(({ station, field }, index): Link | [] =>
      station
        ? { from: `entry-${index}`, to: station.id, style: 'relation', axis: 'x', addedIn: field }
        : [],
    ),
  ];
  const turn = near.findIndex(({ device }) => device?.kind === 'bridge');
  if (!far && near[0]?.pod && near.at(-1)?.pod && turn > 0) {
    const sides = row(
      [stack(near.slice(0, turn), scene), cards, stack(near.slice(turn + 1).toReversed(), scene)],
      { gap: entries.length > 0 ? 22 : 4 },
    );
    const bridge = stationBox(near[turn] as Station, scene);
    return {
      root: nodeBox(machine, [column([sides, bridge], { gap: linkRoom + 4 })]),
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
  const left = column(
    [
      origin && stationBox(origin, scene),
      nodeBox(machine, [stack(near, scene), foot('near-foot')]),
    ],
    { gap: linkRoom },
  );
  const right =
    far && nodeBox(far[0]?.machine ?? '', [stack(far.toReversed(), scene), foot('far-foot')]);
  const middle = column([{ ...cards, grows: true }, far && column([], { minHeight: 46 })]);
  return { root: row([left, middle, right], { gap: 20 }), links };
}

/** For a small room, while there are no entries: the devices of each node in one column. */
export function arrangeColumns(whole: Scene): Arrangement {
  const scene = { ...whole, isNarrow: true };
  const [near = [], far] = legsOf(scene.way).slice(-2);
  const nodes = (far ? [near, far.toReversed()] : [near]).map((stations) =>
    nodeBox(stations[0]?.machine ?? '', [stack(stations, scene)]),
  );
  return { root: row(nodes, { gap: 6 }), links: wayLinks(scene, far?.[0], far === undefined) };
}

function stationName(station: Station, scene: Scene, isNarrow: boolean): Group {
  const { pod, name, id } = station;
  const words = pod
    ? shortName(pod, isNarrow ? 10 : 16)
    : name.replace(/^(veth)(\w{2})\w+/, isNarrow ? '$1…' : '$1$2…');
  return row([text('value', words, { tone: toneOf(station, scene) })], {
    id,
    key: pod?.metadata.uid,
  });
}

/** For a small room: the way as one line for each machine, above the entries. */
export function arrangeList(scene: Scene, length: number, hasWay = true): Arrangement {
  const lines = legsOf(scene.way).flatMap((leg) => [
    text('name', shorten(leg[0]?.machine ?? '', 13), { tone: 'node' }),
    row(
      leg
        .filter(({ pod, name }) => pod ?? name)
        .flatMap((station, index) => [
          index > 0 && text('caption', '›'),
          stationName(station, scene, length < 50),
        ]),
      { gap: 4, align: 'start' },
    ),
  ]);
  const cards = scene.entries.map((entry, index) => entryBox(entry, index, scene, length));
  return {
    root: column(
      [hasWay && grid(2, lines, { gap: [10, 0], align: 'start', padding: [0, 5] }), ...cards],
      { gap: 4 },
    ),
    links: [],
  };
}
