/**
 * A storage provisioner for one node: creates a directory and a hostPath volume for each claim of its
 * class, and deletes both when the claim is gone. Upstream: minikube's pkg/storage.
 */
import { keyOf } from '../../api/object.ts';
import { storageClassOf } from '../../api/storage.ts';
import type { Files, Program } from '../../host/index.ts';
import { inClusterConfig } from '../../k8s/client/in-cluster.ts';
import {
  ApiClient,
  ControllerRunner,
  defineController,
  enqueueSelf,
  exitingDaemon,
  InformerFactory,
  klog,
  nothingToDo,
  type ReconcileResult,
  type ReconcileView,
} from '../../k8s/client/index.ts';
import type { ProvisionerVariant } from './variants.ts';

const provisionedBy = 'pv.kubernetes.io/provisioned-by';

export const storageProvisioner = (variant: ProvisionerVariant): Program => ({
  name: 'storage-provisioner',
  onSigterm: 'go',
  start(process) {
    const config = inClusterConfig(process);
    if (typeof config === 'string') {
      klog(process, 'E', 'main.go:39', config);
      return exitingDaemon(process);
    }
    const client = new ApiClient(process, {
      ...config,
      userAgent: `storage-provisioner/${variant.tag}`,
    });
    const informers = new InformerFactory(client);
    const controller = defineController({
      name: variant.driver,
      watches: { PersistentVolumeClaim: enqueueSelf, PersistentVolume: enqueueSelf },
      reads: ['StorageClass'],
      reconcile: (view, key) =>
        (key.includes('/') ? provision : remove)(view, key, process.files, variant),
    });
    new ControllerRunner({ client, informers }, controller).start();
    informers.start();
    klog(
      process,
      'I',
      'storage_provisioner.go:141',
      'Storage provisioner initialized, now starting service!',
    );
    return {};
  },
});

function provision(
  view: ReconcileView,
  key: string,
  files: Files,
  { driver, node, root, directoryOf }: ProvisionerVariant,
): ReconcileResult {
  const about = view.get('PersistentVolumeClaim', key);
  if (about === undefined) return nothingToDo;
  const { metadata, spec } = about;
  const { namespace, name, uid, annotations } = metadata;
  const volume = `pvc-${uid}`;
  const storageClass = view.get('StorageClass', storageClassOf(about));
  const isWaiting =
    annotations?.['volume.kubernetes.io/storage-provisioner'] === driver &&
    !spec.volumeName &&
    !metadata.deletionTimestamp;
  if (!isWaiting || storageClass === undefined || view.get('PersistentVolume', volume))
    return nothingToDo;
  const event = (reason: string, message: string, type: 'Normal' | 'Warning' = 'Normal') => ({
    about,
    draft: { type, reason, message },
  });
  if (spec.volumeMode === 'Block') {
    const message = `${driver} does not support block volume provisioning`;
    return { writes: [], events: [event('ProvisioningFailed', message, 'Warning')] };
  }
  const path = `${root}/${directoryOf(namespace ?? '', name, volume)}`;
  const body = {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name: volume, annotations: { [provisionedBy]: driver } },
    spec: {
      accessModes: spec.accessModes ?? [],
      capacity: { storage: spec.resources?.requests?.['storage'] ?? '0' },
      claimRef: { apiVersion: 'v1', kind: 'PersistentVolumeClaim', namespace, name, uid },
      hostPath: { path },
      persistentVolumeReclaimPolicy: storageClass.reclaimPolicy ?? 'Delete',
      storageClassName: storageClass.metadata.name,
    },
  };
  const done = () => {
    files.makeDirectory(path);
    files.setAttributes(path, { mode: 0o777 });
    return event('ProvisioningSucceeded', `Successfully provisioned volume ${volume}`);
  };
  const because = ['{} needs a volume on {}', name, node] as const;
  return {
    events: [
      event(
        'Provisioning',
        `External provisioner is provisioning volume for claim "${keyOf(about)}"`,
      ),
    ],
    writes: [
      {
        verb: 'create',
        kind: 'PersistentVolume',
        key: volume,
        body,
        accepts: [409],
        because,
        done,
      },
    ],
  };
}

function remove(
  view: ReconcileView,
  key: string,
  files: Files,
  { driver }: ProvisionerVariant,
): ReconcileResult {
  const { metadata, spec, status } = view.get('PersistentVolume', key) ?? {};
  const isOwn = metadata?.annotations?.[provisionedBy] === driver && !metadata.deletionTimestamp;
  if (!isOwn || status?.phase !== 'Released' || spec?.persistentVolumeReclaimPolicy !== 'Delete')
    return nothingToDo;
  const because = ['the claim of {} is gone, and its policy is Delete', key] as const;
  const done = () => void (spec.hostPath && files.remove(spec.hostPath.path));
  return {
    writes: [{ verb: 'delete', kind: 'PersistentVolume', key, accepts: [404], because, done }],
  };
}
