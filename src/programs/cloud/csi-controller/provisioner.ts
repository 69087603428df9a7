/**
 * Creates a disk and a PersistentVolume for each claim of the driver's classes. Follows
 * kubernetes-csi/external-provisioner.
 *
 * Simplified (Volumes; note volumeDataSource): The disks of the world `cloud` have no snapshots or
 * clones, and cannot be raw block volumes. The driver refuses a claim that asks for one.
 */
import type { NewObject } from '../../../addons/control-loop.ts';
import { keyOf } from '../../../api/object.ts';
import { quantityValue } from '../../../api/quantity.ts';
import { diskDriver, storageClassOf } from '../../../api/storage.ts';
import type { Node, PersistentVolumeClaim, StorageClass } from '../../../api/types.gen.ts';
import { zoneLabel } from '../../../host/fleet/fleet.ts';
import { showNote } from '../../../host/notes/not-simulated.ts';
import {
  type EventRecorder,
  type Reason,
  collectionPath,
  resources,
  waitsForConsumer,
} from '../../../k8s/client/index.ts';
import { selectedNodeAnnotation } from '../../../k8s/scheduler/plugins/volume-binding.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import type { DiskInfo } from '../disks/service.ts';
import { deletionFinalizer, provisionedBy } from './deleter.ts';
import { type Plugin, type Work, patch, sizeText } from './sidecar.ts';
import { zoneForImmediateBinding, zoneOfSelectedNode } from './zones.ts';

const fsTypeParameter = 'csi.storage.k8s.io/fstype';
const invalid = (why: string): string => `rpc error: code = InvalidArgument desc = ${why}`;

interface Order {
  readonly claim: PersistentVolumeClaim;
  readonly storageClass: StorageClass;
  readonly volumeName: string;
  readonly recorder: EventRecorder;
}

export function provisioningWork(
  plugin: Plugin,
  recorder: EventRecorder,
  claim: PersistentVolumeClaim,
): Work | undefined {
  const { annotations = {}, deletionTimestamp, uid } = claim.metadata;
  if (claim.spec.volumeName || deletionTimestamp !== undefined) return undefined;
  if (annotations['volume.kubernetes.io/storage-provisioner'] !== diskDriver) return undefined;
  const storageClass = plugin.view.get('StorageClass', storageClassOf(claim));
  if (storageClass?.provisioner !== diskDriver) return undefined;
  if (waitsForConsumer(storageClass) && !annotations[selectedNodeAnnotation]) return undefined;
  const volumeName = `pvc-${uid}`;
  if (plugin.view.get('PersistentVolume', volumeName) !== undefined) return undefined;
  return () => provision(plugin, { claim, storageClass, volumeName, recorder });
}

function* provision(plugin: Plugin, order: Order): Coroutine<boolean> {
  const { claim, storageClass, volumeName, recorder } = order;
  const record = (reason: string, message: string): boolean => {
    const type = reason === 'ProvisioningFailed' ? 'Warning' : 'Normal';
    recorder.record(claim, { type, reason, message });
    return type === 'Normal';
  };
  const fail = (why: string): boolean =>
    record(
      'ProvisioningFailed',
      `failed to provision volume with StorageClass "${storageClass.metadata.name}": ${why}`,
    );
  const path = collectionPath(resources.Node);
  const nodes = (yield* plugin.loop.call<{ items: Node[] }>({ method: 'GET', path }))?.items;
  if (nodes === undefined) return false;
  const selected = claim.metadata.annotations?.[selectedNodeAnnotation];
  const node = nodes.find(({ metadata }) => metadata.name === selected);
  if (selected && node === undefined) {
    record('ProvisioningFailed', `failed to get target node: node "${selected}" not found`);
    const metadata = { annotations: { [selectedNodeAnnotation]: null } };
    return yield* patch(plugin, claim, { metadata }, ['{} is gone', selected]);
  }
  record('Provisioning', `External provisioner is provisioning volume for claim "${keyOf(claim)}"`);
  const refusal = refusalOf(plugin, order);
  if (refusal !== undefined) return fail(refusal);
  const choice = node
    ? zoneOfSelectedNode(node, storageClass)
    : zoneForImmediateBinding(claim, storageClass, nodes);
  if ('error' in choice) return fail(choice.error);
  const bytes = quantityValue(claim.spec.resources?.requests?.['storage'] ?? '0');
  const disk = yield* plugin.disks.create({ name: volumeName, zone: choice.zone, bytes });
  if (typeof disk === 'string') return fail(disk);
  // Even if the claim is gone by now: only its PersistentVolume can get the disk deleted.
  const because: Reason = ['{} needs a disk in {}', claim.metadata.name, disk.zone];
  const volume = volumeFor(order, disk);
  const created = yield* plugin.loop.create(resources.PersistentVolume, volume, because);
  return (
    created !== undefined &&
    record('ProvisioningSucceeded', `Successfully provisioned volume ${volumeName}`)
  );
}

/** Returns why a disk cannot satisfy the claim and its class. */
function refusalOf({ process }: Plugin, { claim, storageClass }: Order): string | undefined {
  const { accessModes = [], dataSource, dataSourceRef, selector, volumeMode } = claim.spec;
  if (dataSource || dataSourceRef || volumeMode === 'Block') {
    showNote(process, 'volumeDataSource');
    const what = volumeMode === 'Block' ? 'raw block volumes' : 'snapshots and clones';
    return `rpc error: code = Unimplemented desc = ${what} are not simulated in Kubarium`;
  }
  if (selector !== undefined) return 'claim Selector is not supported';
  const shared = accessModes.find((mode) => mode.endsWith('Many'));
  if (shared)
    return invalid(
      `access mode ${shared} is not supported: a disk is attached to one node at a time`,
    );
  const { [fsTypeParameter]: fsType = 'ext4', ...others } = storageClass.parameters ?? {};
  const [unknown] = Object.keys(others);
  if (unknown) return invalid(`invalid parameter "${unknown}": the only one is ${fsTypeParameter}`);
  return fsType === 'ext4'
    ? undefined
    : invalid(`file system ${fsType} is not supported: use ext4`);
}

function volumeFor({ claim, storageClass, volumeName }: Order, disk: DiskInfo): NewObject {
  const { namespace, name, uid, resourceVersion } = claim.metadata;
  const { reclaimPolicy = 'Delete', mountOptions } = storageClass;
  const inZone = { key: zoneLabel, operator: 'In', values: [disk.zone] };
  return {
    metadata: {
      name: volumeName,
      annotations: {
        [provisionedBy]: diskDriver,
        'volume.kubernetes.io/provisioner-deletion-secret-name': '',
        'volume.kubernetes.io/provisioner-deletion-secret-namespace': '',
      },
      ...(reclaimPolicy === 'Delete' && { finalizers: [deletionFinalizer] }),
    } as NewObject['metadata'],
    spec: {
      accessModes: claim.spec.accessModes,
      capacity: { storage: sizeText(disk.bytes) },
      claimRef: { apiVersion: 'v1', kind: claim.kind, namespace, name, uid, resourceVersion },
      csi: { driver: diskDriver, fsType: 'ext4', volumeHandle: disk.id },
      ...(mountOptions && { mountOptions }),
      nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [inZone] }] } },
      persistentVolumeReclaimPolicy: reclaimPolicy,
      storageClassName: storageClass.metadata.name,
      volumeMode: 'Filesystem',
    },
  };
}
