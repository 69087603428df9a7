/**
 * Keeps a VolumeAttachment for each CSI volume and each node on which a Pod needs it. The driver's
 * attacher does the work. Upstream: pkg/controller/volume/attachdetach. The rules are those that
 * `tests/golden/volumes` recorded.
 *
 * Simplified (Volumes): The attach-detach controller handles only CSI volumes. It and the expand
 * controller start, and get their ServiceAccounts, when the first volume needs them. If you delete a
 * VolumeAttachment that a Pod needs, it is replaced at once, not within a minute.
 */
import type { Node, PersistentVolume, Pod, VolumeAttachment } from '../../../api/types.gen.ts';
import { keyOf } from '../../../api/object.ts';
import {
  type Controller,
  type ReconcileResult,
  type ReconcileView,
  defineController,
  nothingToDo,
} from '../../client/index.ts';
import type { ControllerManagerOptions } from '../options.ts';
import { claimsOf } from '../persistent-volume/protection.ts';
import { requeueAfter } from '../results.ts';
import { Facts } from './facts.ts';
import { type Placement, planPlacement } from './placement.ts';
import {
  attachmentName,
  isManagedNode,
  needsAttaching,
  podsUsing,
  uniqueNamesOf,
  volumeOfClaim,
  volumesOfPod,
} from './volumes.ts';

/** The memory of a volume, kept while a node has it or wants it. It outlasts the PersistentVolume. */
interface Memory {
  readonly volume: PersistentVolume;
  readonly facts: ReadonlyMap<string, number>;
}

const attachedTo = ({ status }: Node): string[] =>
  (status?.volumesAttached ?? []).map(({ name }) => name);
const sourceOf = ({ spec }: VolumeAttachment): string => spec.source.persistentVolumeName ?? '';

/** Creates the controller. Its keys are the volumes' names in a Node's status. */
export function attachDetachController({
  forcesDetach,
}: Pick<ControllerManagerOptions, 'forcesDetach'>): Controller {
  const memories = new Map<string, Memory>();
  const volumesOfAttachment = (attachment: VolumeAttachment, view: ReconcileView): string[] =>
    uniqueNamesOf(
      view.get('PersistentVolume', sourceOf(attachment)) ??
        [...memories.values()].find(({ volume }) => volume.metadata.name === sourceOf(attachment))
          ?.volume,
    );

  function reconcile(view: ReconcileView, uniqueName: string): ReconcileResult {
    const memory = memories.get(uniqueName);
    const volumes = view.of('PersistentVolume').byIndex('byUniqueName', uniqueName);
    const used = volumes.find((one) => podsUsing(view, one).length > 0);
    const volume = used ?? volumes[0] ?? memory?.volume;
    if (volume === undefined) return nothingToDo;
    const pods = needsAttaching(view, volume) ? volumes.flatMap((one) => podsUsing(view, one)) : [];
    const placements = placementsOf(view, volume, [...volumes, volume], pods);
    const facts = new Facts(memory?.facts, view.nowMs);
    const holders = placements.filter(
      ({ attachment }) => attachment && !attachment.status?.attachError,
    );
    const state = { uniqueName, volume, holders, facts, forcesDetach, release: view.release };
    const results = placements.map((placement) => planPlacement(placement, state));
    if (placements.length === 0) memories.delete(uniqueName);
    else memories.set(uniqueName, { volume, facts: facts.stated });
    return {
      writes: results.flatMap(({ writes }) => writes),
      events: results.flatMap(({ events = [] }) => events),
      ...requeueAfter(...results.map(({ requeueAfterMs = Infinity }) => requeueAfterMs)),
    };
  }

  return defineController({
    name: 'attachdetach-controller',
    workers: 1,
    watches: {
      Pod: volumesOfPod,
      PersistentVolumeClaim: (claim, view) => uniqueNamesOf(volumeOfClaim(view, keyOf(claim))),
      PersistentVolume: uniqueNamesOf,
      VolumeAttachment: volumesOfAttachment,
      CSIDriver: (_, view) => view.of('PersistentVolume').list().flatMap(uniqueNamesOf),
      Node: (node, view) => [
        ...attachedTo(node),
        ...(node.status?.volumesInUse ?? []),
        ...view
          .of('Pod')
          .byIndex('onNode', node.metadata.name)
          .flatMap((pod) => volumesOfPod(pod, view)),
      ],
    },
    indexes: {
      Pod: { byClaim: claimsOf },
      PersistentVolume: { byUniqueName: uniqueNamesOf },
      VolumeAttachment: { byVolume: (attachment) => [sourceOf(attachment)] },
      Node: { byAttachedVolume: attachedTo },
    },
    reconcile,
  });
}

/**
 * Returns the nodes that have a volume, list it, or want it.
 * @param aliases all PersistentVolumes with its handle.
 */
function placementsOf(
  view: ReconcileView,
  volume: PersistentVolume,
  aliases: readonly PersistentVolume[],
  pods: readonly Pod[],
): Placement[] {
  const attachments = aliases
    .flatMap(({ metadata }) => view.of('VolumeAttachment').byIndex('byVolume', metadata.name))
    .map(({ spec }) => spec.nodeName);
  const listing = view.of('Node').byIndex('byAttachedVolume', uniqueNamesOf(volume)[0] ?? '');
  const names = new Set([
    ...attachments,
    ...listing.map(({ metadata }) => metadata.name),
    ...pods.map(({ spec }) => spec.nodeName ?? ''),
  ]);
  return [...names].flatMap((nodeName) => {
    const node = view.get('Node', nodeName);
    const attachment = view.get('VolumeAttachment', attachmentName(volume, nodeName));
    if (!isManagedNode(node) && attachment === undefined) return [];
    const here = pods.filter(({ spec }) => spec.nodeName === nodeName);
    return [{ nodeName, node, attachment, pods: here }];
  });
}
