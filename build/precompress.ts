import type { Plugin } from 'vite';
import { writeCompressedCopies } from '../src/cli/compression/copies.ts';

/** Adds a Brotli and a gzip copy of each asset, after all other plugins have written their files. */
export function precompress(): Plugin {
  return {
    name: 'precompress',
    apply: 'build',
    writeBundle: {
      order: 'post',
      async handler({ dir }) {
        if (this.environment.name === 'client' && dir) await writeCompressedCopies(dir);
      },
    },
  };
}
