import type { ImageDescription } from '../described/description.ts';

export const helsinki: readonly ImageDescription[] = [];
