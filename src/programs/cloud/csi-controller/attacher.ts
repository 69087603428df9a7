/**
 * Attaches the disk of each VolumeAttachment, and detaches it when the object is deleted. Follows
 * kubernetes-csi/external-attacher.
 */
import { diskDriver } from '../../../api/storage.ts';
import type { PersistentVolume, VolumeAttachment } from '../../../api/types.gen.ts';
import type { Reason } from '../../../k8s/client/index.ts';
import { formatTime } from '../../../kernel/calendar.ts';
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

const finalizer = `external-attacher/${diskDriver.replaceAll('.', '-')}`;

export function attachmentWork(plugin: Plugin, attachment: VolumeAttachment): Work | undefined {
  const { metadata, spec, status } = attachment;
  if (spec.attacher !== diskDriver) return undefined;
  if (metadata.deletionTimestamp === undefined)
    return status?.attached && !isLost(plugin, attachment)
      ? undefined
      : () => attach(plugin, attachment);
  return hasFinalizer(attachment, finalizer) ? () => detach(plugin, attachment) : undefined;
}

/** Whether the disk went with a deleted machine, and a new one has registered under the same name. */
function isLost(plugin: Plugin, attachment: VolumeAttachment): boolean {
  const { nodeName } = attachment.spec;
  const volume = volumeOf(plugin, attachment);
  if (typeof volume === 'string' || plugin.view.get('CSINode', nodeName) === undefined)
    return false;
  return plugin.disks.describe(volume.spec.csi?.volumeHandle ?? '')?.state === 'detached';
}

/** Lets a deleted PersistentVolume go once it is attached nowhere. */
export function releaseWork(plugin: Plugin, volume: PersistentVolume): Work | undefined {
  const { name, deletionTimestamp } = volume.metadata;
  if (deletionTimestamp === undefined || !hasFinalizer(volume, finalizer)) return undefined;
  if (nodesAttachedTo(plugin, volume).length > 0) return undefined;
  return () => patch(plugin, volume, withoutFinalizer(finalizer), ['{} is attached nowhere', name]);
}

/** Returns an attachment's volume, or an error. */
function volumeOf({ view }: Plugin, { spec }: VolumeAttachment): PersistentVolume | string {
  const name = spec.source.persistentVolumeName ?? '';
  const volume = view.get('PersistentVolume', name);
  if (volume === undefined) return `persistentvolume "${name}" not found`;
  return volume.spec.csi === undefined
    ? 'pv contained non-csi source that was not migrated'
    : volume;
}

function* attach(plugin: Plugin, attachment: VolumeAttachment): Coroutine<boolean> {
  const volume = volumeOf(plugin, attachment);
  if (typeof volume === 'string') return yield* fail(plugin, attachment, 'attachError', volume);
  const { name, deletionTimestamp } = volume.metadata;
  const { nodeName } = attachment.spec;
  if (deletionTimestamp !== undefined) {
    const error = `PersistentVolume "${name}" is marked for deletion`;
    return yield* fail(plugin, attachment, 'attachError', error);
  }
  for (const object of [volume, attachment].filter((one) => !hasFinalizer(one, finalizer))) {
    const nodeId = object === attachment && {
      annotations: { 'csi.alpha.kubernetes.io/node-id': nodeName },
    };
    const metadata = { ...nodeId, finalizers: finalizersWith(object, finalizer) };
    const because: Reason = ['{} must be detached before this object goes', name];
    if (!(yield* patch(plugin, object, { metadata }, because))) return false;
  }
  const result = yield* plugin.disks.attach(volume.spec.csi?.volumeHandle ?? '', nodeName);
  if (typeof result === 'string') return yield* fail(plugin, attachment, 'attachError', result);
  const status = { attached: true, attachError: null };
  return yield* patch(plugin, attachment, { status }, ['{} is attached to {}', name, nodeName]);
}

function* detach(plugin: Plugin, attachment: VolumeAttachment): Coroutine<boolean> {
  const volume = volumeOf(plugin, attachment);
  if (typeof volume === 'string') return yield* fail(plugin, attachment, 'detachError', volume);
  const { nodeName } = attachment.spec;
  const error = yield* plugin.disks.detach(volume.spec.csi?.volumeHandle ?? '', nodeName);
  if (error !== undefined) return yield* fail(plugin, attachment, 'detachError', error);
  const because: Reason = ['{} is not attached to {}', volume.metadata.name, nodeName];
  return yield* patch(plugin, attachment, withoutFinalizer(finalizer), because);
}

function* fail(
  plugin: Plugin,
  attachment: VolumeAttachment,
  field: 'attachError' | 'detachError',
  message: string,
): Coroutine<false> {
  const status = { [field]: { message, time: formatTime(plugin.view.nowMs) } };
  yield* patch(plugin, attachment, { status }, ['{}: {}', diskDriver, message]);
  return false;
}
