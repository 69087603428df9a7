/** The zones as columns with their nodes and disks, beside the Pods that wait, and below the cards. */
import { poolZones } from '../../../../api/node-pool.ts';
import {
  box,
  column,
  foldable,
  type Items,
  layers,
  row,
  text,
} from '../../../../lib/picture/items.ts';
import { moreText, sampleOf } from '../../../../lib/picture/list.ts';
import type { Group, Link } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/cloud.ts';
import { cardsOf } from './cards.ts';
import { nodeBox, nodeId } from './node-box.ts';
import type { PoolNode } from './node-facts.ts';
import { waitingBox } from './pod-boxes.ts';
import type { Sheet } from './sheet.ts';
import { diskBox, diskLinks, nodesUsing, shareBox, shareId } from './volume-boxes.ts';

const hasNumber = (node: PoolNode, { moments, pods }: Sheet): boolean =>
  moments.isOwner(node) || pods.some((each) => each.machine === node.name && moments.isOwner(each));

/** Nodes with a number stay longest, and deleted ones go first. */
function rankOf(node: PoolNode, sheet: Sheet): number {
  if (hasNumber(node, sheet) || sheet.context.machines.includes(node.name)) return 4;
  if (node.phase === 'Gone') return 0;
  if (node.phase !== 'Running' || !node.state?.isReady || node.state.fault) return 3;
  return sheet.disks.some(({ machine }) => machine === node.name) ? 2 : 1;
}

function zoneBox(zone: string, sheet: Sheet): Group {
  const all = sheet.nodes.filter((node) => node.zone === zone);
  const boxes = new Map(all.map((node) => [node, nodeBox(node, sheet)]));
  const ranked = all
    .filter((node) => rankOf(node, sheet) > 0)
    .toSorted((a, b) => rankOf(b, sheet) - rankOf(a, sheet));
  const ownDisks = sheet.disks.filter((disk) => disk.zone === zone);

  function contents(nodes: readonly PoolNode[], diskPlaces: number): Group {
    const hidden = all.filter((node) => node.phase !== 'Gone' && !nodes.includes(node));
    const nodeItems: Items = [
      ...all.map((node) => nodes.includes(node) && boxes.get(node)),
      moreText(hidden.length),
      nodes.length === 0 && text('caption', say('noNodes')),
    ];
    const disks = sampleOf(ownDisks, diskPlaces, (disk) =>
      sheet.moments.isOwner(disk) ? 0 : disk.users.length > 0 ? 1 : 2,
    );
    if (disks.length === 0) return column(nodeItems, { wraps: 'rows' });
    const links = disks
      .flatMap((disk) => diskLinks(disk, sheet))
      .filter(({ to }) => nodes.some(({ name }) => nodeId(name) === to));
    const diskItems = disks.map((disk) => diskBox(disk, sheet));
    return layers(
      [nodeItems, [...diskItems, moreText(ownDisks.length - disks.length)]],
      links,
      'y',
    );
  }

  const numbered = all.filter((node) => hasNumber(node, sheet)).length;
  const least = contents(ranked.slice(0, Math.max(numbered, ownDisks.length > 0 ? 2 : 1)), 1);
  const body = foldable(
    'medium',
    contents(all, 3),
    foldable('high', contents(ranked.slice(0, 3), 2), least),
  );
  return box('area', [text('title', say('zone', zone), { tone: 'quiet' }), body], {
    id: `zone/${zone}`,
    names: [zone, 'zone'],
    padding: 'slim',
    verticalAlign: 'start',
    // A node's number must not cover the name.
    gap: 6,
  });
}

/** With disks and the least room, it has only the zone in which most has happened. */
function zonesRow(sheet: Sheet): Group {
  const { nodes, disks, shares } = sheet;
  const boxes = poolZones.map((zone) => zoneBox(zone, sheet));
  // The arrows of a shared volume need the zones side by side.
  const wrapped = row(boxes, { wraps: shares.length === 0 ? 'rows' : undefined });
  if (disks.length === 0) return foldable('high', row(boxes), wrapped);
  const weights = poolZones.map(
    (zone) =>
      [...disks, ...nodes.filter((node) => hasNumber(node, sheet))].filter(
        (each) => each.zone === zone,
      ).length,
  );
  const index = weights.indexOf(Math.max(...weights));
  const elsewhere = nodes.filter(
    ({ phase, zone }) => phase !== 'Gone' && zone !== poolZones[index],
  );
  const others = elsewhere.length > 0 && text('caption', say('inOtherZones', elsewhere.length));
  return foldable('high', row(boxes), column([boxes[index], others]));
}

export function arrangeZones(sheet: Sheet): Group {
  const [share] = sheet.shares;
  const links = poolZones.flatMap((zone): Link | [] =>
    share && sheet.nodes.some((node) => node.zone === zone && nodesUsing(share).includes(node.name))
      ? { from: shareId(share), to: `zone/${zone}`, style: 'path', tone: 'node', axis: 'y' }
      : [],
  );
  const cluster = column([zonesRow(sheet), share && shareBox(share, sheet)], {
    id: 'zones',
    gap: 22,
    keepsSize: true,
    links,
  });
  const cards = cardsOf(sheet);
  return column(
    [
      cards.length > 0 && row(cards, { keepsSize: true, wraps: 'rows' }),
      row([waitingBox(sheet), cluster], { gap: [14, 6], wraps: 'whole' }),
    ],
    { gap: [14, 8], wraps: 'whole' },
  );
}
