/** The package's entry point. The simulation loads with the first cluster, so an import does nothing. */
import { ensureBuilt } from './build.js';

let library;

async function load() {
  ensureBuilt();
  return await import('../dist-node/library.js');
}

export async function createCluster(options) {
  library ??= load();
  return await (await library).createCluster(options);
}
