/** The objects with which the provider installs its CSI driver for disks. */
import { diskDriver } from '../../../api/storage.ts';
import type { JsonObject } from '../../../lib/json.ts';

export const diskObjects: readonly JsonObject[] = [
  {
    apiVersion: 'storage.k8s.io/v1',
    kind: 'CSIDriver',
    metadata: { name: diskDriver },
    spec: { attachRequired: true },
  },
  {
    apiVersion: 'storage.k8s.io/v1',
    kind: 'StorageClass',
    metadata: {
      name: 'standard',
      annotations: { 'storageclass.kubernetes.io/is-default-class': 'true' },
    },
    provisioner: diskDriver,
    allowVolumeExpansion: true,
    reclaimPolicy: 'Delete',
    volumeBindingMode: 'WaitForFirstConsumer',
  },
];
