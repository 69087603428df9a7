import type { ImageDescription } from '../described/description.ts';

export const courselabs: readonly ImageDescription[] = [];
