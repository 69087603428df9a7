/** The laptop beside a cluster with all its nodes. */
import { box, column, grid, row, text } from '../../../../lib/picture/items.ts';
import type { Arrangement, Group, Link } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/placement.ts';
import { normalizeImage } from '../../../observer/runtime.ts';
import { shorten, shortImage } from '../../object-items.ts';
import type { Facts } from './facts.ts';
import {
  type Density,
  hasAnswered,
  moreText,
  paddingOf,
  podsOn,
  shownNodes,
  shownPods,
} from './folding.ts';
import { laptopBox, laptopLinks } from './laptop.ts';
import type { NodeFacts } from './node-facts.ts';
import { faultText, markItems, nodeBox, nodeName, statusItem } from './node-items.ts';
import type { PlacedPod } from './pod-facts.ts';
import { containerId, podItem, unplacedItem } from './pod-items.ts';
import { sharedToleration } from './toleration.ts';

interface Options extends Density {
  /** Whether the nodes are one above the other. An arrow from the laptop then crosses none. */
  readonly isStacked: boolean;
}

const sizes: readonly Options[] = [
  { isStacked: false, maxNodes: 4, maxPods: 3, podColumns: 3, detail: 'full' },
  { isStacked: true, maxNodes: 4, maxPods: 3, podColumns: 3, detail: 'tight' },
  { isStacked: false, maxNodes: 4, maxPods: 3, podColumns: 3, detail: 'least' },
  { isStacked: true, maxNodes: 3, maxPods: 2, podColumns: 1, detail: 'least' },
  { isStacked: true, maxNodes: 3, maxPods: 1, podColumns: 1, detail: 'least' },
  { isStacked: true, maxNodes: 1, maxPods: 1, podColumns: 1, detail: 'least' },
];

export const arrangeCluster = (facts: Facts): Arrangement[] =>
  sizes
    .filter(({ isStacked }) => isStacked || facts.context.path !== 'request')
    .map((options) => arrange(facts, options));

function arrange(facts: Facts, options: Options): Arrangement {
  const { fields, path } = facts.context;
  const { detail, isStacked } = options;
  const hasLaptop = fields.has('laptop') || path !== undefined;
  const nodes = shownNodes(facts.nodes, facts, options).map((node) =>
    drawNode(node, facts, options),
  );
  const hidden = facts.nodes.length - nodes.length;
  const cluster = box(
    'area',
    [
      row(
        [
          text('title', say('cluster')),
          hidden > 0 && text('caption', say('moreNodes', hidden)),
          unplacedItem(facts, options),
        ],
        { gap: 16 },
      ),
      grid(
        isStacked ? 1 : nodes.length,
        nodes.map(({ root }) => root),
        { gap: [12, detail === 'least' ? 5 : 8] },
      ),
    ],
    {
      id: 'cluster',
      names: ['cluster'],
      tone: 'network',
      gap: detail === 'least' ? 4 : 8,
      padding: paddingOf(options) && [8, 7],
    },
  );
  return {
    root: row([hasLaptop && laptopBox(facts, options), cluster], {
      gap: { full: 100, tight: 56, least: 32 }[detail],
    }),
    links: [
      ...(hasLaptop ? laptopLinks(facts, options) : []),
      ...nodes.flatMap(({ links }) => links),
    ],
  };
}

function drawNode(node: NodeFacts, facts: Facts, options: Options): Arrangement {
  const { fields, path } = facts.context;
  const { isStacked, detail } = options;
  const pods = podsOn(node.name, facts);
  const shown = shownPods(pods, facts, options.maxPods).toSorted(
    (a, b) => Number(hasAnswered(b, facts)) - Number(hasAnswered(a, facts)),
  );
  const groups = groupByImage(shown, facts);
  const isNameBeside = isStacked && shown.length > 0 && groups.every(({ image }) => !image);
  const about = column(
    [
      nodeName(node, isNameBeside || !isStacked ? 1 : 2),
      fields.has('roles') && text('caption', say(node.isControlPlane ? 'manages' : 'runsPrograms')),
      faultText(node),
      fields.has('status') && statusItem(node),
      ...markItems(node, facts, options),
      sharedToleration(node, facts, options),
      moreText(pods.length - shown.length),
    ],
    { keepsSize: true },
  );
  const cells = groups.map(({ image, users }) =>
    grid(
      isStacked ? 2 : 1,
      [
        grid(
          isStacked ? 1 : users.length,
          users.map((each) => podItem(each, node, facts, options)),
          { gap: 8 },
        ),
        image && imageCard(image, options),
      ],
      { gap: [18, 38], verticalAlign: isStacked ? 'end' : 'start' },
    ),
  );
  const content = cells.length > 0 && grid(options.podColumns, cells, { gap: 8, grows: true });
  return {
    root: nodeBox(
      node,
      isNameBeside && path === 'request' ? [content, about] : [about, content],
      options,
      isStacked
        ? {
            columns: isNameBeside ? 2 : 1,
            gap: [10, 3],
            minWidth: 230,
            minHeight: detail === 'least' ? 0 : 40,
          }
        : {
            verticalAlign: fields.has('containers') ? 'start' : undefined,
            minWidth: node.isControlPlane || !fields.has('containers') ? 0 : 196,
            minHeight: fields.has('images') ? 245 : 140,
          },
    ),
    links: fields.has('containers') ? groups.flatMap((each) => imageLinks(each, options)) : [],
  };
}

/** An image on a node, and the Pods that use it. A Pod whose image is not drawn is alone in its group. */
interface ImageGroup {
  readonly image: NodeImage | undefined;
  readonly users: PlacedPod[];
}

interface NodeImage {
  readonly id: string;
  readonly name: string;
  readonly isNew: boolean;
}

/** Groups the Pods of one node, which stores each image only once. */
function groupByImage(pods: readonly PlacedPod[], { context }: Facts): ImageGroup[] {
  const groups: ImageGroup[] = [];
  for (const placed of pods) {
    const image =
      context.fields.has('images') && hasImage(placed)
        ? {
            id: `image/${placed.machine}/${normalizeImage(placed.image)}`,
            name: placed.image,
            isNew: placed.pulledAt !== undefined,
          }
        : undefined;
    const group = image && groups.find((each) => each.image?.id === image.id);
    if (group) group.users.push(placed);
    else groups.push({ image, users: [placed] });
  }
  return groups;
}

function imageLinks({ image, users }: ImageGroup, { isStacked, detail }: Options): Link[] {
  if (image === undefined) return [];
  const lastStarted = users.findLast(({ startedAt }) => startedAt);
  return users.map((each) => ({
    from: image.id,
    to: containerId(each),
    axis: isStacked ? 'x' : 'y',
    ...(detail === 'full' &&
      each === lastStarted && {
        badge: 'started',
        label: text('caption', say('starts'), { tone: 'accent' }),
      }),
    style: each.startedAt ? 'path' : 'dashed',
    addedIn: each.startedAt ? 'started' : undefined,
  }));
}

/** Whether a Pod's image has arrived on its node. */
const hasImage = ({ pod, pulledAt, isGone }: PlacedPod): boolean =>
  !isGone &&
  (pulledAt !== undefined || (pod.status?.containerStatuses ?? []).some(({ imageID }) => imageID));

function imageCard({ id, name, isNew }: NodeImage, options: Options): Group {
  const moment = isNew ? 'pulled' : undefined;
  return box(
    'card',
    [
      grid(
        options.isStacked ? 1 : 2,
        [
          text('caption', say('image')),
          text('pair', shorten(shortImage(name), 18), { names: [name] }),
        ],
        { gap: [7, 0] },
      ),
      moment && !options.isStacked && text('caption', say('downloaded'), { tone: 'accent' }),
    ],
    {
      id,
      names: [name, 'image'],
      badge: moment,
      addedIn: moment,
      keepsSize: true,
      minWidth: 70,
      padding: options.isStacked ? [7, 3] : [14, 6],
    },
  );
}
