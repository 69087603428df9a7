/** The laptop beside a cluster with all its nodes. */
import {
  box,
  column,
  foldable,
  type Items,
  row,
  space,
  text,
} from '../../../../lib/picture/items.ts';
import { list } from '../../../../lib/picture/list.ts';
import type { Group, Link } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/placement.ts';
import { normalizeImage } from '../../../observer/runtime.ts';
import { shorten, shortImage } from '../../object-items.ts';
import type { Facts } from './facts.ts';
import { clusterArea, withLaptop } from './laptop.ts';
import { hasAnswered, nodeList, podList, podsOn } from './lists.ts';
import type { NodeFacts } from './node-facts.ts';
import { during, faultText, markItems, nodeItem, statusItem } from './node-items.ts';
import type { PlacedPod } from './pod-facts.ts';
import { containerId, podItem, unplacedItem } from './pod-items.ts';

export function arrangeCluster(facts: Facts): Group {
  const { fields, path } = facts.context;
  // Among nodes that are one above the other, an arrow from the browser crosses none.
  const shape =
    path === 'request'
      ? ({ columns: 1, gap: 6, wraps: undefined } as const)
      : ({ wraps: 'whole' } as const);
  const cluster = clusterArea([
    row([text('title', say('cluster')), unplacedItem(facts)], { gap: 'wide' }),
    nodeList(facts.nodes, facts, (node) => drawNode(node, facts), shape),
  ]);
  return fields.has('laptop') || path !== undefined ? withLaptop(cluster, facts) : cluster;
}

function drawNode(node: NodeFacts, facts: Facts): Group {
  const { fields, path } = facts.context;
  const pods = podsOn(node.name, facts).toSorted(
    (a, b) => Number(hasAnswered(b, facts)) - Number(hasAnswered(a, facts)),
  );
  const draw = (each: PlacedPod): Group => podItem(each, node, facts);
  // A node stores each image only once.
  const byImage = new Map<string, PlacedPod[]>();
  for (const placed of fields.has('images') ? pods : []) {
    const id = hasImage(placed) ? `image/${node.name}/${normalizeImage(placed.image)}` : '';
    if (!byImage.get(id)?.push(placed)) byImage.set(id, [placed]);
  }
  function imageCell([id, users]: readonly [string, PlacedPod[]]): Group {
    const withLink = (each: PlacedPod): Group => ({
      ...draw(each),
      links: id && fields.has('containers') ? [imageLink(id, each)] : [],
    });
    const items = (columns: number): Items => [
      podList(users, facts, withLink, { places: 3, columns, wraps: undefined }),
      id !== '' && imageCard(id, users),
    ];
    const beside = row(items(1), { gap: 'links', verticalAlign: 'end' });
    return foldable('spacing', column(items(3), { gap: 'links', verticalAlign: 'start' }), beside);
  }
  const rows = [
    fields.has('roles') && text('caption', say(node.isControlPlane ? 'manages' : 'runsPrograms')),
    faultText(node),
    fields.has('status') && statusItem(node),
    ...markItems(node, facts),
  ];
  const content =
    byImage.size > 0
      ? list([...byImage], imageCell, { places: 3 })
      : podList(pods, facts, draw, { places: 3 });
  if (path === 'request') {
    const card = nodeItem(node, rows, { minWidth: 230 });
    return content
      ? { ...card, columns: 2, items: [content, column(card.items, { keepsSize: true })] }
      : card;
  }
  const hasContainers = fields.has('containers');
  return nodeItem(node, [...rows, content || (hasContainers && foldable('spacing', space()))], {
    verticalAlign: hasContainers ? 'start' : undefined,
    minWidth: hasContainers && !node.isControlPlane ? 196 : 0,
    minHeight: fields.has('images') ? 235 : 140,
  });
}

/** Whether a Pod's image has arrived on its node. */
const hasImage = ({ pod, pulledAt, isGone }: PlacedPod): boolean =>
  !isGone &&
  (pulledAt !== undefined || (pod.status?.containerStatuses ?? []).some(({ imageID }) => imageID));

const imageLink = (from: string, placed: PlacedPod): Link => ({
  from,
  to: containerId(placed),
  style: placed.startedAt ? 'path' : 'dashed',
  ...during('started', placed.startedAt),
  label: placed.startedAt
    ? text('caption', say('starts'), { tone: 'accent', priority: 'spacing' })
    : undefined,
});

function imageCard(id: string, users: readonly PlacedPod[]): Group {
  const [name, isNew] = [users[0]?.image ?? '', users.some(({ pulledAt }) => pulledAt)];
  const title = [
    text('caption', say('image')),
    text('pair', shorten(shortImage(name), 18), { names: [name] }),
  ];
  const note = isNew && text('caption', say('downloaded'), { tone: 'accent', priority: 'low' });
  return box('card', [row(title, { wraps: 'whole' }), note], {
    id,
    names: [name, 'image'],
    ...during('pulled', isNew),
    keepsSize: true,
    padding: 'slim',
  });
}
