/** The laptop beside a cluster with all its nodes. */
import { box, column, grid, row, text } from '../../../../lib/picture/items.ts';
import type { Arrangement, Group, Link } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/placement.ts';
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
  const withImage = shown.filter((each) => fields.has('images') && hasImage(each));
  const isNameBeside = isStacked && shown.length > 0 && withImage.length === 0;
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
  const cells = shown.map((each) =>
    grid(
      isStacked ? 2 : 1,
      [podItem(each, node, facts, options), withImage.includes(each) && imageCard(each, options)],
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
    links: fields.has('containers')
      ? withImage.map((each): Link => ({
          from: imageId(each),
          to: containerId(each),
          axis: isStacked ? 'x' : 'y',
          ...(!isStacked &&
            each.startedAt !== undefined && {
              badge: 'started',
              label: text('caption', say('starts'), { tone: 'accent' }),
            }),
          style: each.startedAt ? 'path' : 'dashed',
          addedIn: each.startedAt ? 'started' : undefined,
        }))
      : [],
  };
}

const imageId = ({ pod }: PlacedPod): string => `image/${pod.metadata.uid}`;

/** Whether a Pod's image has arrived on its node. */
const hasImage = ({ pod, pulledAt, isGone }: PlacedPod): boolean =>
  !isGone &&
  (pulledAt !== undefined || (pod.status?.containerStatuses ?? []).some(({ imageID }) => imageID));

function imageCard(placed: PlacedPod, options: Options): Group {
  const moment = placed.pulledAt ? 'pulled' : undefined;
  return box(
    'card',
    [
      grid(
        options.isStacked ? 1 : 2,
        [
          text('caption', say('image')),
          text('pair', shorten(shortImage(placed.image), 18), { names: [placed.image] }),
        ],
        { gap: [7, 0] },
      ),
      moment && !options.isStacked && text('caption', say('downloaded'), { tone: 'accent' }),
    ],
    {
      id: imageId(placed),
      names: [placed.image, 'image'],

      badge: moment,
      addedIn: moment,
      keepsSize: true,
      minWidth: 70,
      padding: options.isStacked ? [7, 3] : [14, 6],
    },
  );
}
