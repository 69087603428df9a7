/** The add-ons Kubernetes Dashboard and Headlamp: two web interfaces, served by one program. */
import { componentImage } from '../../images/component-image.ts';
import type { Addon } from '../addon.ts';
import { dashboardManifest, headlampManifest, headlampVersions } from './manifest.ts';
import { dashboard, headlamp } from './program.ts';
import { metricsScraper } from './scraper.ts';

const dashboardUrl =
  'https://raw.githubusercontent.com/kubernetes/dashboard/v2.7.0/aio/deploy/recommended.yaml';
const headlampUrl =
  /^https:\/\/raw\.githubusercontent\.com\/(kubernetes-sigs|headlamp-k8s|kinvolk)\/headlamp\/main\/kubernetes-headlamp\.yaml$/;

export const dashboardAddon: Addon = {
  images: [
    componentImage({
      repository: 'kubernetesui/dashboard',
      tags: { 'v2.7.0': {} },
      programs: { '/dashboard': dashboard },
      entrypoint: ['/dashboard', '--insecure-bind-address=0.0.0.0', '--bind-address=0.0.0.0'],
      sizeMegabytes: 76,
      cpuMillis: 1,
      memoryMegabytes: 16,
    }),
    componentImage({
      repository: 'kubernetesui/metrics-scraper',
      tags: { 'v1.0.8': {} },
      programs: { '/metrics-sidecar': metricsScraper },
      entrypoint: ['/metrics-sidecar'],
      sizeMegabytes: 20,
      cpuMillis: 1,
      memoryMegabytes: 9,
    }),
    componentImage({
      repository: 'ghcr.io/headlamp-k8s/headlamp',
      tags: { latest: {}, ...Object.fromEntries(headlampVersions.map((one) => [`v${one}`, {}])) },
      programs: { '/headlamp/headlamp-server': headlamp },
      entrypoint: ['/headlamp/headlamp-server'],
      sizeMegabytes: 90,
      cpuMillis: 1,
      memoryMegabytes: 24,
    }),
  ],
  manifestAt(url) {
    if (url === dashboardUrl) return dashboardManifest('recommended');
    return headlampUrl.test(url) ? headlampManifest() : undefined;
  },
};
