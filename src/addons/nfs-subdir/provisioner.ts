/**
 * The controller that gives each claim a subdirectory of an NFS export. Follows
 * kubernetes-sigs/nfs-subdir-external-provisioner.
 */
import { keyOf } from '../../api/object.ts';
import { storageClassOf } from '../../api/storage.ts';
import type { PersistentVolume, PersistentVolumeClaim, StorageClass } from '../../api/types.gen.ts';
import { errnoMessage } from '../../host/files/errno.ts';
import { listTree, writeTree } from '../../host/files/file-tree.ts';
import { type FileError, type Files, normalizePath } from '../../host/index.ts';
import {
  type Controller,
  defineController,
  enqueueSelf,
  nothingToDo,
  type ObjectEvent,
  type ReconcileResult,
  type ReconcileView,
  waitsForConsumer,
} from '../../k8s/client/index.ts';
import { objectEvent } from '../../k8s/client/controller.ts';

export interface NfsStorage {
  /** The name that StorageClasses give as their `provisioner`. */
  readonly name: string;
  readonly server: string;
  /** The exported directory. */
  readonly path: string;
  /** Where the provisioner itself sees that directory. */
  readonly files: Files;
  readonly localPath: string;
}

const provisionedBy = 'pv.kubernetes.io/provisioned-by';
const retryMs = 15_000;

export const nfsProvisioner = (storage: NfsStorage): Controller =>
  defineController({
    name: storage.name,
    watches: { PersistentVolumeClaim: enqueueSelf, PersistentVolume: enqueueSelf },
    reads: ['StorageClass'],
    reconcile: (view, key) => (key.includes('/') ? provision : reclaim)(view, key, storage),
  });

const goError = (call: string, path: string, error: FileError): string =>
  `${call} ${path}: ${errnoMessage(error).toLowerCase()}`;

const retryWith = (...events: ObjectEvent[]): ReconcileResult => ({
  writes: [],
  events,
  requeueAfterMs: retryMs,
});

/** Returns a volume's directory below the export. A class may give a pattern such as `${.PVC.name}`. */
function directoryOf({ metadata }: PersistentVolumeClaim, { parameters }: StorageClass): string {
  const { namespace = '', name, uid, labels = {}, annotations = {} } = metadata;
  const fields = new Map([
    ['name', name],
    ['namespace', namespace],
    ...Object.entries(labels).map(([key, value]) => [`labels.${key}`, value] as const),
    ...Object.entries(annotations).map(([key, value]) => [`annotations.${key}`, value] as const),
  ]);
  const custom = parameters?.['pathPattern']?.replaceAll(
    /\$\{\.PVC\.([^}]*)\}/g,
    (_, field: string) => fields.get(field) ?? '',
  );
  return normalizePath(custom || `${namespace}-${name}-pvc-${uid}`);
}

/** Creates a directory that every user may write. Returns the error's text. */
function createDirectory(files: Files, path: string): string | undefined {
  const error = files.makeDirectory(path);
  if (error !== undefined)
    return `unable to create directory to provision new pv: ${goError('mkdir', path, error)}`;
  const refusal = files.setAttributes(path, { mode: 0o777 });
  return refusal && goError('chmod', path, refusal);
}

function provision(view: ReconcileView, key: string, storage: NfsStorage): ReconcileResult {
  const claim = view.get('PersistentVolumeClaim', key);
  if (claim === undefined || claim.spec.volumeName || claim.metadata.deletionTimestamp)
    return nothingToDo;
  const { annotations = {}, uid } = claim.metadata;
  const name = `pvc-${uid}`;
  const storageClass = view.get('StorageClass', storageClassOf(claim));
  const isOwn = annotations['volume.kubernetes.io/storage-provisioner'] === storage.name;
  if (!isOwn || storageClass === undefined || view.get('PersistentVolume', name))
    return nothingToDo;
  if (waitsForConsumer(storageClass) && !annotations['volume.kubernetes.io/selected-node'])
    return nothingToDo;
  const failed = (message: string): ObjectEvent =>
    objectEvent(claim, 'Warning', 'ProvisioningFailed', message);
  if (claim.spec.volumeMode === 'Block')
    return {
      writes: [],
      events: [failed(`${storage.name} does not support block volume provisioning`)],
    };
  const message = `External provisioner is provisioning volume for claim "${keyOf(claim)}"`;
  const started = objectEvent(claim, 'Normal', 'Provisioning', message);
  const directory = directoryOf(claim, storageClass);
  const error = claim.spec.selector
    ? 'claim Selector is not supported'
    : createDirectory(storage.files, normalizePath(storage.localPath + directory));
  if (error !== undefined) {
    const prefix = `failed to provision volume with StorageClass "${storageClass.metadata.name}"`;
    return retryWith(started, failed(`${prefix}: ${error}`));
  }
  return {
    events: [started],
    writes: [
      {
        verb: 'create',
        kind: 'PersistentVolume',
        key: name,
        body: volumeFor(claim, storageClass, storage, directory),
        accepts: [409],
        because: ['{} needs a volume on {}', claim.metadata.name, storage.server],
        done: () =>
          objectEvent(
            claim,
            'Normal',
            'ProvisioningSucceeded',
            `Successfully provisioned volume ${name}`,
          ),
      },
    ],
  };
}

function volumeFor(
  { metadata: { namespace, name, uid }, spec }: PersistentVolumeClaim,
  { metadata, mountOptions, reclaimPolicy = 'Delete' }: StorageClass,
  storage: NfsStorage,
  directory: string,
): object {
  return {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name: `pvc-${uid}`, annotations: { [provisionedBy]: storage.name } },
    spec: {
      accessModes: spec.accessModes ?? [],
      capacity: { storage: spec.resources?.requests?.['storage'] ?? '0' },
      claimRef: { apiVersion: 'v1', kind: 'PersistentVolumeClaim', namespace, name, uid },
      ...(mountOptions && { mountOptions }),
      nfs: { server: storage.server, path: normalizePath(storage.path + directory) },
      persistentVolumeReclaimPolicy: reclaimPolicy,
      storageClassName: metadata.name,
    },
  };
}

/** Deletes, keeps or renames a volume's directory, as its class says. Returns the error's text. */
function disposeOfDirectory(
  view: ReconcileView,
  { spec }: PersistentVolume,
  storage: NfsStorage,
): string | undefined {
  const { files, localPath } = storage;
  const [remote, top] = [normalizePath(spec.nfs?.path ?? ''), normalizePath(storage.path)];
  const path = normalizePath(`${localPath}/${remote.slice(top.length)}`);
  const isBelow = remote.startsWith(top === '/' ? top : `${top}/`) && path !== localPath;
  if (!isBelow || files.stat(path) === undefined) return undefined;
  const storageClass = view.get('StorageClass', spec.storageClassName ?? '');
  if (storageClass === undefined)
    return `storageclasses.storage.k8s.io "${spec.storageClassName}" not found`;
  const { onDelete, archiveOnDelete = 'true' } = storageClass.parameters ?? {};
  if (onDelete === 'retain') return undefined;
  const isArchived = onDelete !== 'delete' && !/^(0|f|F|false|False|FALSE)$/.test(archiveOnDelete);
  if (isArchived && !/^(1|t|T|true|True|TRUE)$/.test(archiveOnDelete))
    return `strconv.ParseBool: parsing "${archiveOnDelete}": invalid syntax`;
  const archive = `${localPath}/archived-${path.slice(path.lastIndexOf('/') + 1)}`;
  const error = isArchived
    ? files.stat(archive)
      ? 'EEXIST'
      : writeTree(files, archive, listTree(files, path), true)?.[1]
    : undefined;
  if (error !== undefined) return goError('rename', `${path} ${archive}`, error);
  const refusal = files.remove(path);
  return refusal && goError('unlinkat', path, refusal);
}

function reclaim(view: ReconcileView, key: string, storage: NfsStorage): ReconcileResult {
  const volume = view.get('PersistentVolume', key);
  if (volume?.metadata.annotations?.[provisionedBy] !== storage.name) return nothingToDo;
  const { metadata, spec, status } = volume;
  const isDue = status?.phase === 'Released' && spec.persistentVolumeReclaimPolicy === 'Delete';
  if (!isDue || metadata.deletionTimestamp) return nothingToDo;
  const error = disposeOfDirectory(view, volume, storage);
  if (error !== undefined)
    return retryWith(objectEvent(volume, 'Warning', 'VolumeFailedDelete', error));
  const because = ['the claim of {} is gone, and its policy is Delete', key] as const;
  return { writes: [{ verb: 'delete', kind: 'PersistentVolume', key, accepts: [404], because }] };
}
