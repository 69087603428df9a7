import { pause as program } from '../host/runtime/pause.ts';
import { minors, componentsOf } from '../lib/kubernetes/releases.ts';
import { defineImage } from './define-image.ts';

const MB = 1_000_000;

export const pause = defineImage({
  repository: 'registry.k8s.io/pause',
  entrypoint: ['/pause'],
  user: '65535:65535',
  programs: { '/pause': program },
  memoryBytes: 0.2 * MB,
  tags: {
    '2.0': { sizeBytes: 0.35 * MB },
    '3.1': { sizeBytes: 0.32 * MB },
    '3.2': { sizeBytes: 0.3 * MB },
    '3.4.1': { sizeBytes: 0.3 * MB },
    '3.5': { sizeBytes: 0.3 * MB },
    '3.6': { sizeBytes: 0.3 * MB },
    '3.7': { sizeBytes: 0.31 * MB },
    '3.8': { sizeBytes: 0.31 * MB },
    '3.9': { sizeBytes: 0.32 * MB },
    ...Object.fromEntries(
      minors.map((minor) => [componentsOf(minor).pause, { sizeBytes: 0.32 * MB }]),
    ),
    latest: { sizeBytes: 0.35 * MB },
  },
});
