/** `node make-asset.mjs NAME FILE` writes one of the files that the simulated Node.js loads. */
import { renameSync, writeFileSync } from 'node:fs';

const makers = {
  engine: async () => (await import('./instrument-engine.mjs')).instrumentEngine(),
  api: async () => (await import('./bundle-api.mjs')).bundleApi(),
  packages: async () => (await import('./collect-packages.mjs')).collectPackages(),
};

const [name, file] = process.argv.slice(2);
// Another process may read the file meanwhile.
writeFileSync(`${file}.${process.pid}`, await makers[name]());
renameSync(`${file}.${process.pid}`, file);
