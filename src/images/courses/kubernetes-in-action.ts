import type { ImageDescription } from '../described/description.ts';

export const kubernetesInAction: readonly ImageDescription[] = [];
