/** Bundles src/node-api into one script for QuickJS. */
import { fileURLToPath } from 'node:url';
import { build } from 'rolldown';

const root = fileURLToPath(new URL('../..', import.meta.url));

/** A program may give these names other values, so src/node-api reads them from `apiGlobals`. */
const keptGlobals = ['Buffer', 'Event', 'URL', 'performance', 'process', 'setTimeout'];

async function buildChunk() {
  const { output } = await build({
    cwd: root,
    input: 'src/node-api/main.ts',
    platform: 'browser',
    resolve: { alias: { path: 'path-browserify', stream: 'readable-stream' } },
    plugins: [useGlobals],
    transform: {
      define: Object.fromEntries(keptGlobals.map((name) => [name, `apiGlobals.${name}`])),
    },
    write: false,
    // The packages rely on strict mode.
    output: { format: 'iife', strict: true, minify: true, keepNames: true, comments: false },
  });
  return output[0];
}

/** The modules that readable-stream imports for what src/node-api has as globals. */
const globalModules = new Map([
  ['process/', 'module.exports = process'],
  ['abort-controller', 'module.exports = globalThis'],
]);

const useGlobals = {
  name: 'use-globals',
  resolveId: (id) => (globalModules.has(id) ? `\0${id}` : null),
  load: (id) => globalModules.get(id.slice(1)),
};

/** Returns the script. Running it counts as work, so it must be the same on every computer. */
export const bundleApi = async () => `(apiGlobals=>{${(await buildChunk()).code}})({})`;

/** Returns the paths of the files in the script. */
export const apiSourceFiles = async () => (await buildChunk()).moduleIds;
