/** The learner's objects, above what the provider runs for each. */
import { poolZones } from '../../../../api/node-pool.ts';
import type { ApiObject } from '../../../../api/object.ts';
import type { PersistentVolumeClaim, Service } from '../../../../api/types.gen.ts';
import { box, column, grid, type Items, row, text } from '../../../../lib/picture/items.ts';
import type { Arrangement, Group, Link } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/cloud.ts';
import { say as placement } from '../../../../lib/picture/words/placement.ts';
import { isDeleted, partOf, shorten, shortName } from '../../object-items.ts';
import { moreText } from '../../../../lib/picture/list.ts';
import type { PlacedPod } from '../placement/pod-facts.ts';
import { balancerCard, balancerId } from './cards.ts';
import { type CloudFacts, isWorkload } from './facts.ts';
import type { Moments } from './moments.ts';
import { nodeFrame, nodeId, stateTexts } from './node-box.ts';
import { podBox } from './pod-boxes.ts';
import { type Density, isBrief, type Sheet } from './sheet.ts';
import { diskBox, diskId, shareBox, shareId } from './volume-boxes.ts';

const densities: readonly Density[] = [
  { detail: 'full', podColumns: 4, maxNodes: 3 },
  { detail: 'full', podColumns: 3, maxNodes: 2 },
  { detail: 'least', podColumns: 3, maxNodes: 2 },
  { detail: 'least', podColumns: 2, maxNodes: 1 },
  { detail: 'narrow', podColumns: 1, maxNodes: 1 },
];

export const arrangeProvider = (facts: CloudFacts, moments: Moments): Arrangement[] =>
  densities.map((density) =>
    arrange({ ...facts, moments, density: { ...density, isAcross: true } }),
  );

function objectBox(object: ApiObject, items: Items, sheet: Sheet): Group {
  const { context, moments } = sheet;
  const [first, last] = [0, -1].map((index) => context.changes.writesOf(object).at(index)?.at);
  const isNew = context.changes.hasCreated(object.metadata.uid);
  const kind = object.kind === 'PersistentVolumeClaim' ? say('claim') : object.kind;
  const name = text('name', shortName(object, 16));
  const title = grid(
    isBrief(sheet) && object.kind === 'Service' ? 1 : 2,
    [text('caption', kind), name],
    {
      gap: [7, 0],
    },
  );
  const { namespace = 'default' } = object.metadata;
  return box(
    'card',
    [title, namespace !== 'default' && text('value', `-n ${shorten(namespace, 14)}`), ...items],
    {
      ...partOf(object, context),
      names: [object.metadata.name, object.kind],
      ...moments.signs('created', isNew ? first : undefined, object),
      removedIn: isDeleted(object, context) ? moments.at(last ?? 0) : undefined,
      padding: [10, 5],
      gap: 5,
      keepsSize: true,
    },
  );
}

function controlPlaneBox(sheet: Sheet): Group {
  const { observer } = sheet.context;
  const name = observer.provider?.machine ?? '';
  const components = ['kube-apiserver', 'etcd', 'kube-scheduler', 'kube-controller-manager'];
  const running = components.filter(
    (each) => observer.machines.get(name)?.components.get(each)?.isRunning,
  );
  return box(
    'machine',
    [
      text('title', say('controlPlane')),
      !isBrief(sheet) &&
        grid(
          2,
          running.map((each) =>
            text(
              'value',
              each.replace('-controller-manager', '-controllers').replace('kube-', ''),
              {
                key: `component/${name}/${each}`,
                names: [each],
              },
            ),
          ),
          { gap: [12, 2] },
        ),
      !isBrief(sheet) && text('caption', say('noLogin')),
    ],
    {
      id: nodeId(name),
      key: nodeId(name),
      names: [name, 'control-plane'],
      padding: [10, 5],
      gap: 2,
      keepsSize: true,
    },
  );
}

/** Returns the pool's box, and the names of the nodes in it. */
function poolBox(sheet: Sheet, pods: readonly PlacedPod[]): readonly [Group, string[]] {
  const { pool, context, density } = sheet;
  const isUsed = (name: string): number => Number(pods.some(({ machine }) => machine === name));
  const existing = sheet.nodes.filter(
    (node) => node.phase !== 'Gone' || sheet.moments.isOwner(node),
  );
  const isNarrow = density.detail === 'narrow';
  const nodes = existing
    .toSorted((a, b) => isUsed(b.name) - isUsed(a.name))
    .slice(0, isNarrow ? 1 : density.maxNodes + 2)
    .toSorted((a, b) => poolZones.indexOf(a.zone) - poolZones.indexOf(b.zone));
  const boxes = nodes.map((node) =>
    nodeFrame(
      node,
      [
        text('name', node.name),
        text('caption', node.zone, { names: [node.zone, 'zone'] }),
        ...stateTexts(node, sheet),
      ],
      sheet,
    ),
  );
  const more = existing.length - nodes.length;
  const title = [
    text('title', say('pool')),
    more > 0 && text('caption', placement('moreNodes', more)),
  ];
  return [
    box('card', [row(boxes, { gap: 8 }), grid(isNarrow ? 1 : 2, title)], {
      ...(pool && partOf(pool, context)),
      names: ['node-pool', 'NodePool'],
      padding: [8, 7],
      gap: 4,
    }),
    nodes.map(({ name }) => name),
  ];
}

const hasSameName = (a: ApiObject, b: ApiObject): boolean =>
  a.kind === b.kind &&
  a.metadata.namespace === b.metadata.namespace &&
  a.metadata.name === b.metadata.name;

function arrange(sheet: Sheet): Arrangement {
  const { context, balancers, density } = sheet;
  const { fields } = context;
  const isReplaced = (object: ApiObject): boolean =>
    isDeleted(object, context) &&
    context.objects.some((each) => hasSameName(each, object) && !isDeleted(each, context));
  const objects = context.objects.filter((each) => !isReplaced(each));
  const zoneOf = ({ machine }: PlacedPod): string =>
    sheet.nodes.find(({ name }) => name === machine)?.zone ?? '';
  const living = sheet.pods.filter(({ isGone }) => !isGone);
  const pods = living
    .toSorted((a, b) => Number(sheet.moments.isOwner(b)) - Number(sheet.moments.isOwner(a)))
    .slice(0, density.podColumns)
    .toSorted((a, b) => (zoneOf(a) < zoneOf(b) ? -1 : 1));
  const podRow = (own: readonly PlacedPod[], total: number): Group | false =>
    total > 0 &&
    row(
      [
        ...own.map((each) =>
          podBox(
            [each],
            sheet.nodes.find(({ name }) => name === each.machine),
            sheet,
          ),
        ),
        moreText(total - own.length),
      ],
      { gap: 10 },
    );
  const owners = objects.filter((each) => isWorkload(each) && each.kind !== 'Pod');
  const isOf =
    (object: ApiObject) =>
    (placed: PlacedPod): boolean =>
      placed.owner?.uid === object.metadata.uid;
  const isLoose = (placed: PlacedPod): boolean => !owners.some((each) => isOf(each)(placed));
  // A deleted disk is drawn only if the existing ones leave room.
  const newest = sheet.disks
    .toSorted((a, b) => Number(b.state === 'deleted') - Number(a.state === 'deleted'))
    .slice(-2);
  const disks = sheet.disks.filter((disk) => newest.includes(disk));
  const shares = sheet.shares.slice(0, 1);
  const claims = new Map(
    // In the order of their volumes, so that no links cross.
    [...[...disks, ...shares].flatMap(({ claim }) => claim ?? []), ...objects]
      .filter((each): each is PersistentVolumeClaim => each.kind === 'PersistentVolumeClaim')
      .map((claim) => [claim.metadata.uid, claim]),
  );
  const services = objects.filter((each): each is Service => each.kind === 'Service');
  const [pool, drawnNodes = []] = fields.has('pool') ? poolBox(sheet, pods) : [];
  const gap = isBrief(sheet) ? 6 : 14;
  const hasControlPlane = fields.has('control-plane');
  const hasKubectl = hasControlPlane && density.detail !== 'narrow';
  const yours = [
    hasKubectl &&
      box('card', [text('name', 'kubectl')], {
        id: 'kubectl',
        names: ['kubectl'],
        keepsSize: true,
      }),
    ...services.map((each) =>
      objectBox(each, [!isBrief(sheet) && text('value', each.spec.type ?? '')], sheet),
    ),
    ...owners.map((each) =>
      objectBox(each, [podRow(pods.filter(isOf(each)), living.filter(isOf(each)).length)], sheet),
    ),
    podRow(pods.filter(isLoose), living.filter(isLoose).length),
    ...[...claims.values()].map((each) =>
      objectBox(
        each,
        [
          text(
            'value',
            each.status?.phase === 'Bound'
              ? String(each.spec?.resources?.requests?.['storage'])
              : 'Pending',
          ),
        ],
        sheet,
      ),
    ),
  ];
  const theirs = [
    hasControlPlane && controlPlaneBox(sheet),
    ...balancers.map((each) => ({ ...balancerCard(each, sheet), keepsSize: true })),
    pool && { ...pool, keepsSize: true },
    ...disks.map((disk) => diskBox(disk, sheet, true)),
    ...shares.map((share) => ({ ...shareBox(share, sheet, false), keepsSize: true })),
  ];
  const link = (from: ApiObject | string, to: string, tone: Link['tone']): Link => ({
    ...{ to, style: 'dashed', axis: 'y' },
    from: typeof from === 'string' ? from : partOf(from, context).id,
    tone: typeof from !== 'string' && isDeleted(from, context) ? 'quiet' : tone,
  });
  const padding = [isBrief(sheet) ? 6 : 14, 7] as const;
  return {
    root: column(
      [
        box(
          'area',
          [
            text('title', say('yours')),
            yours.some(Boolean) ? row(yours, { gap: 2 * gap }) : text('caption', say('nothingYet')),
          ],
          {
            id: 'yours',
            padding,
            gap: 6,
          },
        ),
        box(
          'area',
          [
            row(theirs, { gap, verticalAlign: 'start' }),
            text('title', say(hasControlPlane ? 'providers' : 'billed'), { tone: 'node' }),
          ],
          {
            id: 'provider',
            names: ['provider'],
            tone: 'node',
            padding,
            gap: 4,
          },
        ),
      ],
      { gap: 26 },
    ),
    links: [
      ...(hasKubectl
        ? [link('kubectl', nodeId(context.observer.provider?.machine ?? ''), 'plain')]
        : []),
      ...balancers.map((each) => link(each.service, balancerId(each), 'network')),
      ...pods.flatMap(({ pod, machine }) =>
        drawnNodes.includes(machine) ? link(pod, nodeId(machine), 'ready') : [],
      ),
      ...disks.flatMap((disk) => (disk.claim ? link(disk.claim, diskId(disk), 'node') : [])),
      ...shares.flatMap((share) => (share.claim ? link(share.claim, shareId(share), 'node') : [])),
    ],
  };
}
