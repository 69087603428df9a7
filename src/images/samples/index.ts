/** The sample applications of lessons and tutorials that need no program of their own. */
import type { ImageDescription } from '../described/description.ts';

export const sampleImages: readonly ImageDescription[] = [];
