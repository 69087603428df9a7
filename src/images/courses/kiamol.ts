import type { ImageDescription } from '../described/description.ts';

export const kiamol: readonly ImageDescription[] = [];
