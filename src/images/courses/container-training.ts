import type { ImageDescription } from '../described/description.ts';

export const containerTraining: readonly ImageDescription[] = [];
