import type { ImageDescription } from '../described/description.ts';

export const votingApp: readonly ImageDescription[] = [];
