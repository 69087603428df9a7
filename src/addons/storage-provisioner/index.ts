/** The storage provisioners that come with minikube and Docker Desktop. They have no URL. */
import { componentImage } from '../../images/component-image.ts';
import type { Addon } from '../addon.ts';
import { storageProvisioner } from './program.ts';
import { desktopStorage, minikubeStorage } from './variants.ts';

export const storageProvisionerAddon: Addon = {
  images: [minikubeStorage, desktopStorage].map((variant) =>
    componentImage({
      repository: variant.repository,
      tags: { [variant.tag]: {} },
      programs: { '/storage-provisioner': storageProvisioner(variant) },
      entrypoint: ['/storage-provisioner'],
      sizeMegabytes: 9,
      cpuMillis: 1,
      memoryMegabytes: 10,
    }),
  ),
  manifestAt: () => undefined,
};
