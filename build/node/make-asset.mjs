/** `node make-asset.mjs NAME FILE` writes one of the files that the simulated Node.js loads. */
import { writeCacheFile } from '../../tools/write-cache-file.mjs';

const makers = {
  engine: async () => (await import('./instrument-engine.mjs')).instrumentEngine(),
  api: async () => (await import('./bundle-api.mjs')).bundleApi(),
  packages: async () => (await import('./collect-packages.mjs')).collectPackages(),
};

const [name, file] = process.argv.slice(2);
writeCacheFile(file, await makers[name]());
