/** The learner's objects, above what the provider runs for each. */
import type { ApiObject } from '../../../../api/object.ts';
import type { PersistentVolumeClaim, Service } from '../../../../api/types.gen.ts';
import {
  box,
  column,
  foldable,
  grid,
  type Items,
  itemsIn,
  row,
  text,
} from '../../../../lib/picture/items.ts';
import { list } from '../../../../lib/picture/list.ts';
import type { Group, Link } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/cloud.ts';
import { objectCard } from '../../cards.ts';
import { isDeleted, partOf, shorten, shortName } from '../../object-items.ts';
import type { PlacedPod } from '../placement/pod-facts.ts';
import { balancerCard, balancerId } from './cards.ts';
import { isWorkload } from './facts.ts';
import { nodeFrame, nodeId, stateTexts } from './node-box.ts';
import type { PoolNode } from './node-facts.ts';
import { podBox } from './pod-boxes.ts';
import type { Sheet } from './sheet.ts';
import { diskBox, diskId, shareBox, shareId } from './volume-boxes.ts';

function objectBox(object: ApiObject, items: Items, sheet: Sheet): Group {
  const { context, moments } = sheet;
  const [first, last] = [0, -1].map((index) => context.changes.writesOf(object).at(index)?.at);
  const isNew = context.changes.hasCreated(object.metadata.uid);
  const { name, namespace = 'default' } = object.metadata;
  const where = namespace !== 'default' && text('value', `-n ${shorten(namespace, 14)}`);
  const claim = [text('caption', say('claim')), text('name', shortName(object, 16))];
  return objectCard(object, context, [where, ...items], {
    title: object.kind === 'PersistentVolumeClaim' ? row(claim, { wraps: 'whole' }) : undefined,
    frame: object.kind === 'Service' ? 'virtual' : 'card',
    names: [name, object.kind],
    ...moments.signs('created', isNew ? first : undefined, object),
    removedIn: isDeleted(object, context) ? moments.at(last ?? 0) : undefined,
    keepsSize: true,
  });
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
      grid(
        2,
        running.map((each) =>
          text('value', each.replace('-controller-manager', '-controllers').replace('kube-', ''), {
            key: `component/${name}/${each}`,
            names: [each],
          }),
        ),
        { gap: [12, 2], priority: 'medium' },
      ),
      text('caption', say('noLogin'), { priority: 'medium' }),
    ],
    {
      id: nodeId(name),
      key: nodeId(name),
      names: [name, 'control-plane'],
      padding: 'slim',
      keepsSize: true,
    },
  );
}

function poolBox(sheet: Sheet): Group {
  const { pool, pods, context, moments } = sheet;
  const nodes = sheet.nodes
    .filter((node) => node.phase !== 'Gone' || moments.isOwner(node))
    .toSorted((a, b) => (a.zone < b.zone ? -1 : Number(a.zone > b.zone)));
  const boxes = list(
    nodes,
    (node) => {
      const zone = text('caption', node.zone, { names: [node.zone, 'zone'] });
      return nodeFrame(node, [zone, ...stateTexts(node, sheet)], sheet);
    },
    {
      places: 6,
      sortOf: (node) =>
        moments.isOwner(node)
          ? 0
          : pods.some(({ machine, isGone }) => !isGone && machine === node.name)
            ? 1
            : 2,
    },
  );
  return box('card', [boxes, text('title', say('pool'))], {
    ...(pool && partOf(pool, context)),
    names: ['node-pool', 'NodePool'],
    keepsSize: true,
  });
}

const foldDeleted = (card: Group | false): Group | false =>
  card && card.removedIn ? foldable('high', card) : card;

const hasSameName = (a: ApiObject, b: ApiObject): boolean =>
  a.kind === b.kind &&
  a.metadata.namespace === b.metadata.namespace &&
  a.metadata.name === b.metadata.name;

export function arrangeProvider(sheet: Sheet): Group {
  const { context, balancers } = sheet;
  const { fields } = context;
  const isReplaced = (object: ApiObject): boolean =>
    isDeleted(object, context) &&
    context.objects.some((each) => hasSameName(each, object) && !isDeleted(each, context));
  const objects = context.objects.filter((each) => !isReplaced(each));
  const nodeOf = ({ machine }: PlacedPod): PoolNode | undefined =>
    sheet.nodes.find(({ name }) => name === machine);
  const pods = sheet.pods
    .filter(({ isGone }) => !isGone)
    .toSorted((a, b) => ((nodeOf(a)?.zone ?? '') < (nodeOf(b)?.zone ?? '') ? -1 : 1));
  const podRow = (own: readonly PlacedPod[]): Group | false =>
    own.length > 0 && list(own, (each) => podBox([each], nodeOf(each), sheet), { places: 5 });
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
  const hasControlPlane = fields.has('control-plane');
  const yours = [
    hasControlPlane &&
      box('card', [text('name', 'kubectl')], {
        id: 'kubectl',
        names: ['kubectl'],
        priority: 'high',
        keepsSize: true,
      }),
    ...services.map((each) =>
      objectBox(each, [text('value', each.spec.type ?? '', { priority: 'medium' })], sheet),
    ),
    ...owners.map((each) => objectBox(each, [podRow(pods.filter(isOf(each)))], sheet)),
    podRow(pods.filter(isLoose)),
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
    fields.has('pool') && poolBox(sheet),
    ...disks.map((disk) => diskBox(disk, sheet, true)),
    ...shares.map((share) => ({ ...shareBox(share, sheet), columns: 1, keepsSize: true })),
  ];
  const link = (from: ApiObject | string, to: string, tone: Link['tone']): Link => ({
    ...{ to, style: 'dashed', axis: 'y' },
    from: typeof from === 'string' ? from : partOf(from, context).id,
    tone: typeof from !== 'string' && isDeleted(from, context) ? 'quiet' : tone,
  });
  const above = yours.some(Boolean)
    ? row(yours.map(foldDeleted), { gap: 'wide' })
    : text('caption', say('nothingYet'));
  const below = row(theirs.map(foldDeleted), { verticalAlign: 'start' });
  const drawn = new Set([above, below].flatMap(itemsIn).map(({ id }) => id));
  const links = [
    link('kubectl', nodeId(context.observer.provider?.machine ?? ''), 'plain'),
    ...balancers.map((each) => link(each.service, balancerId(each), 'network')),
    ...pods.map(({ pod, machine }) => link(pod, nodeId(machine), 'ready')),
    ...disks.flatMap((disk) => (disk.claim ? link(disk.claim, diskId(disk), 'node') : [])),
    ...shares.flatMap((share) => (share.claim ? link(share.claim, shareId(share), 'node') : [])),
  ].filter(({ from, to }) => drawn.has(from) && drawn.has(to));
  const area = { padding: 'slim', gap: 6 } as const;
  const title = text('title', say(hasControlPlane ? 'providers' : 'billed'), { tone: 'node' });
  return column(
    [
      box('area', [text('title', say('yours')), above], { id: 'yours', ...area }),
      box('area', [below, title], { id: 'provider', names: ['provider'], tone: 'node', ...area }),
    ],
    { gap: 26, links },
  );
}
