/** The module `#node-assets`: large files that are read when a world first needs them. */

/** QuickJS as WebAssembly, the script of src/node-api, and the npm packages as JSON. */
export type NodeAsset = 'engine' | 'api' | 'packages';

export function readNodeAsset(name: NodeAsset): Uint8Array;
