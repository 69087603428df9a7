import type { ImageDescription } from '../described/description.ts';

export const kubernetesBook: readonly ImageDescription[] = [];
