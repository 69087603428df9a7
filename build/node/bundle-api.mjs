/** Bundles src/node-api into one script for QuickJS. */
import { fileURLToPath } from 'node:url';
import { build } from 'rolldown';

const root = fileURLToPath(new URL('../..', import.meta.url));

async function buildChunk() {
  const { output } = await build({
    cwd: root,
    input: 'src/node-api/main.ts',
    platform: 'browser',
    write: false,
    output: { format: 'iife', minify: true, keepNames: true, comments: false },
  });
  return output[0];
}

/** Returns the script. Running it counts as work, so it must be the same on every computer. */
export const bundleApi = async () => (await buildChunk()).code;

/** Returns the paths of the files in the script. */
export const apiSourceFiles = async () => (await buildChunk()).moduleIds;
