/** Draws a disk with its attachments, and a shared volume. */
import { box, row, text } from '../../../../lib/picture/items.ts';
import type { Group, Link, Text } from '../../../../lib/picture/picture.ts';
import { say as common } from '../../../../lib/picture/words/all-forms.ts';
import { say } from '../../../../lib/picture/words/cloud.ts';
import { diskSizeText } from '../../../provider-views.ts';
import { isDeleted, shorten, shortName } from '../../object-items.ts';
import { changedText } from './moments.ts';
import { nodeId } from './node-box.ts';
import type { Sheet } from './sheet.ts';
import { type DiskFacts, podsWaitingFor, type VolumeFacts } from './volume-facts.ts';

export const diskId = ({ id }: DiskFacts): string => `disk/${id}`;
export const shareId = ({ volume }: VolumeFacts): string => `share/${volume?.metadata.uid}`;

function claimItem({ claim, volume }: VolumeFacts, { context }: Sheet): Group | Text | false {
  if (!context.fields.has('claims') || volume === undefined) return false;
  if (claim === undefined || isDeleted(claim, context)) return text('caption', say('noClaim'));
  const { uid, name } = claim.metadata;
  return row([text('caption', say('claim')), text('value', shorten(name, 16))], {
    key: uid,
    names: [name, 'PersistentVolumeClaim'],
  });
}

function attachmentText(disk: DiskFacts, sheet: Sheet): Text | false {
  const { state, machine = '', attachedAt, detached, deletedAt } = disk;
  const { moments } = sheet;
  if (state === 'deleted')
    return text('caption', common('deleted'), moments.signs('disk-deleted', deletedAt, disk));
  if (state === 'detached') return !detached && text('caption', say('notAttached'));
  if (state !== 'attached') return text('caption', say(state, machine), { tone: 'waiting' });
  return text('caption', say('attachedTo', machine), {
    tone: 'ready',
    ...moments.signs('attached', attachedAt, disk),
  });
}

export function diskBox(disk: DiskFacts, sheet: Sheet, hasZone = false): Group {
  const { moments, context } = sheet;
  const { bytes, resized, detached, volume } = disk;
  const size = changedText(
    diskSizeText(bytes),
    resized && diskSizeText(resized.from),
    moments.signs('resized', resized?.at, disk),
  );
  const [waiting] = podsWaitingFor(disk);
  // Outside its zone, an attachment says least.
  const priority = hasZone ? 'high' : undefined;
  const attachment = attachmentText(disk, sheet);
  return box(
    'card',
    [
      row([row([text('title', say('disk')), size]), hasZone && text('caption', disk.zone)], {
        wraps: 'whole',
      }),
      claimItem(disk, sheet),
      detached &&
        text('caption', say('detachedFrom', detached.from), {
          ...moments.signs('detached', detached.at, disk),
          priority,
        }),
      attachment && (disk.state === 'deleted' ? attachment : { ...attachment, priority }),
      waiting &&
        text('caption', say('podWaits', shortName(waiting.pod, 14)), {
          tone: 'warning',
          priority: 'medium',
        }),
    ],
    {
      id: diskId(disk),
      key: volume && !isDeleted(volume, context) ? volume.metadata.uid : undefined,
      names: ['disk', 'PersistentVolume', ...(volume ? [volume.metadata.name] : [])],
      tone: 'node',
      ...moments.signs('provisioned', disk.provisionedAt, disk),
      removedIn: moments.badge('disk-deleted', disk) ?? moments.at(disk.deletedAt),
      padding: 'slim',
      gap: 0,
      keepsSize: true,
    },
  );
}

/** Joins a disk to its node, and shows the node that it has left. */
export function diskLinks(disk: DiskFacts, { moments }: Sheet): Link[] {
  const { state, machine, detached, attachedAt } = disk;
  const to = (name: string) => ({ from: diskId(disk), to: nodeId(name) });
  const links: Link[] = [];
  if (detached && detached.from !== machine && state !== 'deleted') {
    const { addedIn } = moments.signs('detached', detached.at, disk);
    links.push({ ...to(detached.from), style: 'dashed', isBroken: true, addedIn });
  }
  if (machine === undefined) return links;
  const { addedIn } = moments.signs('attached', attachedAt, disk);
  return [
    ...links,
    state === 'attached'
      ? { ...to(machine), style: 'path', tone: 'node', addedIn }
      : { ...to(machine), style: 'dashed', tone: 'waiting' },
  ];
}

export const nodesUsing = ({ users }: VolumeFacts): string[] => [
  ...new Set(users.flatMap(({ machine, pod }) => (pod.status?.phase === 'Running' ? machine : []))),
];

export function shareBox(share: VolumeFacts, sheet: Sheet): Group {
  const items = [
    text('title', say('sharedVolume')),
    claimItem(share, sheet),
    text('caption', say('mountedOn', nodesUsing(share).length)),
  ];
  return row(items, {
    frame: 'card',
    wraps: 'whole',
    gap: [14, 0],
    id: shareId(share),
    key: share.volume?.metadata.uid,
    names: ['NFS', 'ReadWriteMany', share.volume?.metadata.name ?? ''],
    tone: 'node',
    padding: 'slim',
  });
}
