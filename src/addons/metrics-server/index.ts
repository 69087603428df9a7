/** The add-on metrics-server, which `kubectl top` and autoscalers need. */
import { componentImage } from '../../images/component-image.ts';
import type { Addon } from '../addon.ts';
import { isManifestUrl, metricsServerManifest } from './manifest.ts';
import { metricsServer } from './program.ts';

export const metricsServerAddon: Addon = {
  images: [
    componentImage({
      repository: 'registry.k8s.io/metrics-server/metrics-server',
      tags: { 'v0.7.2': {} },
      programs: { '/metrics-server': metricsServer('v0.7.2') },
      otherRelease: (tag) => ({ programs: { '/metrics-server': metricsServer(tag) } }),
      entrypoint: ['/metrics-server'],
      sizeMegabytes: 19,
      cpuMillis: 4,
      memoryMegabytes: 22,
    }),
  ],
  manifestAt: (url) => (isManifestUrl(url) ? metricsServerManifest : undefined),
};
