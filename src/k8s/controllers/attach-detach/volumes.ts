/** The names of CSI volumes and their attachments, and which Pods want a volume on which node. */
import { isPodFinished } from '../../../api/kinds/pod/queries.ts';
import type { Node, PersistentVolume, Pod } from '../../../api/types.gen.ts';
import { attachmentName, uniqueVolumeName } from '../../../api/storage.ts';
import type { ReconcileView } from '../../client/index.ts';
import { isTerminating } from '../owner.ts';
import { claimsOf } from '../persistent-volume/protection.ts';

const managedAnnotation = 'volumes.kubernetes.io/controller-managed-attach-detach';

/** Returns a volume's name in a Node's status, in a list that is empty unless it is a CSI volume. */
export const uniqueNamesOf = (volume: PersistentVolume | undefined): string[] => {
  const csi = volume?.spec.csi;
  return csi === undefined ? [] : [uniqueVolumeName(csi)];
};

export { attachmentName };

/** Returns the volume of a claim that is bound. */
export function volumeOfClaim(view: ReconcileView, key: string): PersistentVolume | undefined {
  const claim = view.get('PersistentVolumeClaim', key);
  if (claim?.status?.phase !== 'Bound') return undefined;
  const volume = view.get('PersistentVolume', claim.spec.volumeName ?? '');
  return volume?.spec.claimRef?.uid === claim.metadata.uid ? volume : undefined;
}

export const volumesOfPod = (pod: Pod, view: ReconcileView): string[] =>
  pod.spec.nodeName ? claimsOf(pod).flatMap((key) => uniqueNamesOf(volumeOfClaim(view, key))) : [];

/** A driver without a CSIDriver object is assumed to attach its volumes. */
export const needsAttaching = (view: ReconcileView, { spec }: PersistentVolume): boolean =>
  view.get('CSIDriver', spec.csi?.driver ?? '')?.spec.attachRequired !== false;

export const allowsManyNodes = ({ spec }: PersistentVolume): boolean =>
  (spec.accessModes ?? []).some((mode) => mode.endsWith('Many'));

export const isManagedNode = (node: Node | undefined): boolean =>
  node?.metadata.annotations?.[managedAnnotation] !== undefined;

/** A Pod that is being deleted needs its volumes for as long as its status has a running container. */
export function needsVolumes(pod: Pod): boolean {
  if (isPodFinished(pod)) return false;
  if (!isTerminating(pod)) return true;
  const {
    initContainerStatuses = [],
    containerStatuses = [],
    ephemeralContainerStatuses = [],
  } = pod.status ?? {};
  return [...initContainerStatuses, ...containerStatuses, ...ephemeralContainerStatuses].some(
    ({ state }) => !state?.terminated && !state?.waiting,
  );
}

/** Returns the scheduled Pods that need a volume. The view must have the index `byClaim`. */
export function podsUsing(view: ReconcileView, volume: PersistentVolume): readonly Pod[] {
  const { namespace, name } = volume.spec.claimRef ?? {};
  const key = `${namespace}/${name}`;
  if (volumeOfClaim(view, key) !== volume) return [];
  return view
    .of('Pod')
    .byIndex('byClaim', key)
    .filter((pod) => pod.spec.nodeName && needsVolumes(pod));
}
