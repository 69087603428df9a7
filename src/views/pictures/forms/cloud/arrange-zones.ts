/** The zones as columns with their nodes and disks, beside the Pods that wait, and below the cards. */
import { poolZones } from '../../../../api/node-pool.ts';
import { box, column, grid, row, space, text } from '../../../../lib/picture/items.ts';
import type { Arrangement, Group, Link } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/cloud.ts';
import { say as placement } from '../../../../lib/picture/words/placement.ts';
import { cardsOf } from './cards.ts';
import type { CloudFacts } from './facts.ts';
import type { Moments } from './moments.ts';
import { nodeBox, nodeId } from './node-box.ts';
import type { PoolNode } from './node-facts.ts';
import { waitingBox } from './pod-boxes.ts';
import { type Density, isBrief, type Sheet } from './sheet.ts';
import { diskBox, diskLinks, nodesUsing, shareBox, shareId } from './volume-boxes.ts';
import type { DiskFacts } from './volume-facts.ts';

const all = Infinity;

const acrossDensities: readonly Density[] = [
  { isAcross: true, detail: 'full', podColumns: 1, maxNodes: all },
  { isAcross: true, detail: 'full', podColumns: 1, maxNodes: all, hasCardsBeside: true },
  { isAcross: true, detail: 'full', podColumns: 1, maxNodes: all, isCounted: true },
  { isAcross: true, detail: 'narrow', podColumns: 1, maxNodes: all, isCounted: true },
];

const counted = (detail: Density['detail'], maxNodes: number): Density[] =>
  [false, true].map((hasCardsBeside) => ({
    ...{ detail, maxNodes, hasCardsBeside },
    isCounted: true,
    podColumns: detail === 'narrow' ? 1 : 2,
  }));

const stackedDensities: readonly Density[] = [
  { detail: 'full', podColumns: 1, maxNodes: all },
  { detail: 'full', podColumns: 2, maxNodes: all },
  ...counted('full', all),
  ...counted('flat', all),
  ...counted('least', all),
  ...counted('narrow', all),
  ...counted('least', 3),
  ...counted('least', 2),
  ...counted('narrow', 2),
  ...[true, false].flatMap((isAcross) =>
    counted(isAcross ? 'narrow' : 'least', 2).map((each) => ({
      ...each,
      isAcross,
      isOneZone: true,
    })),
  ),
  ...counted('narrow', 1),
];

export function arrangeZones(facts: CloudFacts, moments: Moments): Arrangement[] {
  // Consecutive evictions happen in different zones, so one zone would hide their numbers.
  const needsAllZones = moments.all.some(({ id }) => id === 'evicted-next');
  return [...(facts.disks.length > 0 ? acrossDensities : []), ...stackedDensities]
    .filter(({ isOneZone }) => !(isOneZone && needsAllZones))
    .map((density) => arrange({ ...facts, moments, density }));
}

/** Returns the items with the highest ranks, in their own order. */
function keep<T>(items: readonly T[], count: number, rankOf: (item: T) => number): T[] {
  const kept = items.toSorted((a, b) => rankOf(b) - rankOf(a)).slice(0, count);
  return items.filter((item) => kept.includes(item));
}

interface ZoneContents {
  readonly zone: string;
  readonly nodes: readonly PoolNode[];
  readonly disks: readonly DiskFacts[];
}

const hasNumber = (node: PoolNode, { moments, pods }: Sheet): boolean =>
  moments.isOwner(node) || pods.some((each) => each.machine === node.name && moments.isOwner(each));

/** Chooses a zone's nodes and disks. Those with a number stay longest, and deleted ones go first. */
function contentsOf(zone: string, sheet: Sheet): ZoneContents {
  const { moments, context, density } = sheet;
  const disks = keep(
    sheet.disks.filter((disk) => disk.zone === zone),
    isBrief(sheet) ? 1 : 2,
    (disk) => (moments.isOwner(disk) ? 2 : Math.min(1, disk.users.length)),
  );
  const rankOf = (node: PoolNode): number => {
    if (hasNumber(node, sheet) || context.machines.includes(node.name)) return 4;
    if (node.phase === 'Gone') return 0;
    if (node.phase !== 'Running' || !node.state?.isReady || node.state.fault) return 3;
    return disks.some(({ machine }) => machine === node.name) ? 2 : 1;
  };
  const nodes = sheet.nodes.filter(
    (node) => node.zone === zone && (rankOf(node) > 0 || !isBrief(sheet)),
  );
  return { zone, disks, nodes: keep(nodes, density.maxNodes, rankOf) };
}

function zoneBox({ zone, nodes, disks }: ZoneContents, sheet: Sheet): Group {
  const { isAcross, detail } = sheet.density;
  const isHiddenNode = (node: PoolNode): boolean =>
    node.zone === zone && node.phase !== 'Gone' && !nodes.includes(node);
  const moreNodes = sheet.nodes.filter(isHiddenNode).length;
  const moreDisks = sheet.disks.filter((each) => each.zone === zone).length - disks.length;
  const nodeItems = [
    ...nodes.map((node) => ({ ...nodeBox(node, sheet), grows: isAcross })),
    moreNodes > 0 && text('caption', placement('moreNodes', moreNodes)),
    nodes.length === 0 && text('caption', say('noNodes')),
  ];
  const diskItems = [
    ...disks.map((disk) => diskBox(disk, sheet)),
    moreDisks > 0 && text('caption', say('moreDisks', moreDisks)),
  ];
  const [along, across] = isAcross ? [row, column] : [column, row];
  const body = across(
    [
      along(nodeItems, { gap: isAcross ? 10 : 6, grows: !isAcross }),
      disks.length > 0 && along(diskItems, { gap: 8 }),
    ],
    { gap: 30 },
  );
  return box(
    'area',
    [text('title', say('zone', zone), { tone: 'quiet' }), body, column([space()], { grows: true })],
    {
      id: `zone/${zone}`,
      names: [zone, 'zone'],
      padding: [detail === 'full' ? 12 : 6, 4],
      // A node's number must not cover the name.
      gap: isAcross ? 7 : 3,
      minWidth: detail === 'full' ? (isAcross ? 160 : 210) : undefined,
    },
  );
}

function arrange(sheet: Sheet): Arrangement {
  const { isAcross, hasCardsBeside, detail } = sheet.density;
  const zones = keep(
    poolZones.map((zone) => contentsOf(zone, sheet)),
    sheet.density.isOneZone ? 1 : all,
    ({ nodes, disks }) => disks.length + nodes.filter((each) => hasNumber(each, sheet)).length,
  );
  const elsewhere = sheet.nodes.filter(
    (node) => node.phase !== 'Gone' && !zones.some(({ zone }) => zone === node.zone),
  );
  const shares = sheet.shares.slice(0, 1);
  const isNarrow = detail === 'narrow';
  const gap = detail === 'full' ? 12 : 6;
  const cluster = column(
    [
      row(
        zones.map((each) => zoneBox(each, sheet)),
        { gap },
      ),
      ...shares.map((share) => shareBox(share, sheet, !isNarrow)),
      elsewhere.length > 0 && text('caption', say('inOtherZones', elsewhere.length)),
    ],
    { id: 'zones', gap: shares.length > 0 ? 22 : 2, keepsSize: true },
  );
  const cards = cardsOf(sheet);
  const isWaitingBelow = isNarrow && !hasCardsBeside;
  const waiting = waitingBox(sheet, isWaitingBelow);
  const root = hasCardsBeside
    ? row([column([...cards, waiting], { gap: 6, keepsSize: true }), cluster], { gap: 14 })
    : column(
        [
          cards.length > 0 && row(cards, { gap, keepsSize: true }),
          grid(isWaitingBelow ? 1 : 2, [waiting, cluster], { gap: [14, 6] }),
        ],
        { gap: 8 },
      );
  const drawn = new Set(zones.flatMap(({ nodes }) => nodes.map(({ name }) => nodeId(name))));
  const diskWays = zones
    .flatMap(({ disks }) => disks.flatMap((disk) => diskLinks(disk, isAcross ? 'y' : 'x', sheet)))
    .filter(({ to }) => drawn.has(to));
  const shareWays = shares.flatMap((share) => {
    const users = sheet.nodes.filter(
      (node) => nodesUsing(share).includes(node.name) && !elsewhere.includes(node),
    );
    return [...new Set(users.map(({ zone }) => zone))].map((zone): Link => ({
      from: shareId(share),
      to: `zone/${zone}`,
      style: 'path',
      tone: 'node',
      axis: 'y',
    }));
  });
  return { root, links: [...diskWays, ...shareWays] };
}
