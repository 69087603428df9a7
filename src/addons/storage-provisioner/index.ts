/** minikube's add-on storage-provisioner. `minikube addons enable` installs it; it has no URL. */
import { componentImage } from '../../images/component-image.ts';
import type { Addon } from '../addon.ts';
import { storageProvisioner } from './program.ts';

export const storageProvisionerAddon: Addon = {
  images: [
    componentImage({
      repository: 'gcr.io/k8s-minikube/storage-provisioner',
      tags: { v5: {} },
      programs: { '/storage-provisioner': storageProvisioner },
      entrypoint: ['/storage-provisioner'],
      sizeMegabytes: 9,
      cpuMillis: 1,
      memoryMegabytes: 10,
    }),
  ],
  manifestAt: () => undefined,
};
