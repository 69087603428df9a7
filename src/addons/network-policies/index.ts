/** The add-on kube-network-policies, which enforces NetworkPolicies. */
import { componentImage } from '../../images/component-image.ts';
import type { Addon } from '../addon.ts';
import { isManifestUrl, networkPoliciesManifest } from './manifest.ts';
import { networkPolicies } from './program.ts';

export const networkPoliciesAddon: Addon = {
  images: [
    componentImage({
      repository: 'registry.k8s.io/networking/kube-network-policies',
      tags: { 'v0.9.1': {} },
      programs: { '/bin/netpol': networkPolicies },
      sizeMegabytes: 22,
      cpuMillis: 1,
      memoryMegabytes: 60,
    }),
  ],
  manifestAt: (url) => (isManifestUrl(url) ? networkPoliciesManifest : undefined),
};
