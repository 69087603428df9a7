/**
 * Deletes the disk of a released PersistentVolume whose policy is Delete. A finalizer ensures this
 * even if the user deletes the volume before its claim. Follows kubernetes-csi/external-provisioner.
 */
import { diskDriver } from '../../../api/storage.ts';
import type { PersistentVolume } from '../../../api/types.gen.ts';
import {
  type EventRecorder,
  type Reason,
  objectPath,
  resources,
} from '../../../k8s/client/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import {
  type Plugin,
  type Work,
  finalizersWith,
  hasFinalizer,
  nodesAttachedTo,
  patch,
  withoutFinalizer,
} from './sidecar.ts';

export const provisionedBy = 'pv.kubernetes.io/provisioned-by';
export const deletionFinalizer = 'external-provisioner.volume.kubernetes.io/finalizer';

export function deletionWork(
  plugin: Plugin,
  recorder: EventRecorder,
  volume: PersistentVolume,
): Work | undefined {
  const { metadata, spec, status } = volume;
  if ((metadata.annotations?.[provisionedBy] ?? spec.csi?.driver) !== diskDriver) return undefined;
  const policy = spec.persistentVolumeReclaimPolicy ?? '';
  const isHeld = hasFinalizer(volume, deletionFinalizer);
  const isDeleted = metadata.deletionTimestamp !== undefined;
  const because: Reason = ['the reclaim policy of {} is {}', metadata.name, policy];
  if (policy !== 'Delete' || status?.phase === 'Available')
    return isHeld
      ? () => patch(plugin, volume, withoutFinalizer(deletionFinalizer), because)
      : undefined;
  if (isDeleted && !isHeld) return undefined;
  if (status?.phase === 'Released') return () => deleteVolume(plugin, recorder, volume);
  return isHeld || status?.phase !== 'Bound'
    ? undefined
    : () =>
        patch(
          plugin,
          volume,
          { metadata: { finalizers: finalizersWith(volume, deletionFinalizer) } },
          because,
        );
}

function* deleteVolume(
  plugin: Plugin,
  recorder: EventRecorder,
  volume: PersistentVolume,
): Coroutine<boolean> {
  const { name } = volume.metadata;
  const [node] = nodesAttachedTo(plugin, volume);
  const message =
    node === undefined
      ? yield* plugin.disks.delete(volume.spec.csi?.volumeHandle ?? '')
      : `persistentvolume ${name} is still attached to node ${node}`;
  if (message !== undefined) {
    recorder.record(volume, { type: 'Warning', reason: 'VolumeFailedDelete', message });
    return false;
  }
  const because: Reason = ['the claim of {} is gone, and its policy is Delete', name];
  const path = objectPath(resources.PersistentVolume, name);
  const deleted = yield* plugin.loop.call({ method: 'DELETE', path, because }, [404]);
  return (
    deleted !== undefined &&
    (yield* patch(plugin, volume, withoutFinalizer(deletionFinalizer), because))
  );
}
