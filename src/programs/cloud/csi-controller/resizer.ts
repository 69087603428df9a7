/**
 * Enlarges the disk of a claim that asks for more. The kubelet then grows the file system, and
 * sets the claim's capacity. Follows kubernetes-csi/external-resizer.
 */
import { quantityValue } from '../../../api/quantity.ts';
import { diskDriver } from '../../../api/storage.ts';
import type { PersistentVolume, PersistentVolumeClaim } from '../../../api/types.gen.ts';
import type { EventRecorder, Reason } from '../../../k8s/client/index.ts';
import { wantsExpansion } from '../../../k8s/controllers/persistent-volume/expand.ts';
import { formatTime } from '../../../kernel/calendar.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { type Plugin, type Work, patch, sizeText } from './sidecar.ts';

const pendingMessage =
  'Waiting for user to (re-)start a pod to finish file system resize of volume on node.';

const requestOf = ({ spec }: PersistentVolumeClaim): string =>
  spec.resources?.requests?.['storage'] ?? '0';

export function resizingWork(
  plugin: Plugin,
  recorder: EventRecorder,
  claim: PersistentVolumeClaim,
): Work | undefined {
  const volume = plugin.view.get('PersistentVolume', claim.spec.volumeName ?? '');
  if (volume?.spec.csi?.driver !== diskDriver || !wantsExpansion(claim)) return undefined;
  const isLeftToNode =
    claim.status.allocatedResourceStatuses?.['storage']?.startsWith('NodeResize') &&
    quantityValue(volume.spec.capacity?.['storage'] ?? '0') >= quantityValue(requestOf(claim));
  return isLeftToNode ? undefined : () => resize(plugin, recorder, claim, volume);
}

function* resize(
  plugin: Plugin,
  recorder: EventRecorder,
  claim: PersistentVolumeClaim,
  volume: PersistentVolume,
): Coroutine<boolean> {
  const { name } = volume.metadata;
  const storage = requestOf(claim);
  const wanted: Reason = ['{} asks for {}', claim.metadata.name, storage];
  const conditionOf = (type: string, message?: string): object => ({
    type,
    status: 'True',
    lastProbeTime: null,
    lastTransitionTime: formatTime(plugin.view.nowMs),
    ...(message && { message }),
  });
  const report = (state: string, conditions: object[], because: Reason): Coroutine<boolean> => {
    const allocated = {
      allocatedResources: { storage },
      allocatedResourceStatuses: { storage: state },
    };
    return patch(plugin, claim, { status: { ...allocated, conditions } }, because);
  };
  const annotations = { 'volume.kubernetes.io/storage-resizer': diskDriver };
  const earlier = ['FileSystemResizePending', 'ControllerResizeError'].map((type) => ({
    type,
    $patch: 'delete',
  }));
  const resizing = conditionOf('Resizing');
  const hasBegun =
    (yield* patch(plugin, claim, { metadata: { annotations } }, wanted)) &&
    (yield* report('ControllerResizeInProgress', [resizing, ...earlier], wanted));
  if (!hasBegun) return false;
  const message = `External resizer is resizing volume ${name}`;
  recorder.record(claim, { type: 'Normal', reason: 'Resizing', message });

  const disk = yield* plugin.disks.resize(
    volume.spec.csi?.volumeHandle ?? '',
    quantityValue(storage),
  );
  if (typeof disk === 'string') {
    const failure = `resize volume "${name}" by resizer "${diskDriver}" failed: ${disk}`;
    recorder.record(claim, { type: 'Warning', reason: 'VolumeResizeFailed', message: failure });
    const condition = conditionOf('ControllerResizeError', `failed to expand pvc with ${disk}`);
    yield* report('ControllerResizeInfeasible', [condition], ['{}: {}', diskDriver, disk]);
    return false;
  }
  const size = sizeText(disk.bytes);
  const grown: Reason = ['the disk of {} has grown to {}', claim.metadata.name, size];
  const isDone =
    (yield* patch(plugin, volume, { spec: { capacity: { storage: size } } }, grown)) &&
    (yield* report(
      'NodeResizePending',
      [resizing, conditionOf('FileSystemResizePending', pendingMessage)],
      grown,
    ));
  if (isDone)
    recorder.record(claim, {
      type: 'Normal',
      reason: 'FileSystemResizeRequired',
      message: 'Require file system resize of volume on node',
    });
  return isDone;
}
