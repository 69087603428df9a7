/** The add-on local-path-provisioner, which creates volumes on a node's disk. */
import { componentImage } from '../../images/component-image.ts';
import type { Addon } from '../addon.ts';
import { isManifestUrl, localPathManifest } from './manifest.ts';
import { localPathProvisioner } from './program.ts';

export const localPathAddon: Addon = {
  images: [
    componentImage({
      repository: 'rancher/local-path-provisioner',
      tags: { 'v0.0.31': {} },
      programs: { '/usr/bin/local-path-provisioner': localPathProvisioner },
      sizeMegabytes: 20,
      cpuMillis: 1,
      memoryMegabytes: 12,
    }),
  ],
  manifestAt: (url) => (isManifestUrl(url) ? localPathManifest : undefined),
};
