import type { ImageDescription } from '../described/description.ts';

export const tools: readonly ImageDescription[] = [];
