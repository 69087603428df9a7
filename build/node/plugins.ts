/** Gives each kind of bundle its `#node-assets`. Code that runs from its sources uses assets.mjs. */
import { fileURLToPath } from 'node:url';
import { normalizePath, type Plugin, type Rolldown } from 'vite';
import { fnv1aOfBytes } from '../../src/kernel/fnv.ts';
import { readNodeAsset } from './assets.mjs';
import { apiSourceFiles } from './bundle-api.mjs';
import { packageFolders } from './collect-packages.mjs';

/** The module that lists the assets' files. A bundle that has it also has those files. */
export const nodeFilesId = '\0virtual:node-files';
const readerId = '\0node-assets';

/** The API script is named as text, so that no host minifies it. */
const extensions = { engine: 'wasm', api: 'txt', packages: 'json' };

const pathOf = (file: string): string =>
  normalizePath(fileURLToPath(new URL(`../../${file}`, import.meta.url)));

/** Returns the files and folders from which the assets are made, for the list of licences. */
export const nodeAssetSources = async (): Promise<string[]> => [
  ...['node_modules/@jitl/quickjs-ng-wasmfile-release-sync', ...packageFolders()].map(pathOf),
  ...(await apiSourceFiles()),
];

/** Returns the code of the list of files. In a build, it also adds the files to a folder. */
function listFiles(context: Rolldown.PluginContext, folder?: string): string {
  const entries = Object.entries(extensions).map(([name, extension]) => {
    const source = readNodeAsset(name);
    const hash = fnv1aOfBytes(source);
    const file = `node-${name}-${(hash >>> 0).toString(16).padStart(8, '0')}.${extension}`;
    if (folder !== undefined) context.emitFile({ type: 'asset', fileName: folder + file, source });
    return [name, { file, hash }];
  });
  return `export const nodeFiles = ${JSON.stringify(Object.fromEntries(entries))};`;
}

function createPlugin(options: { reader?: () => string; folder?: string }): Plugin {
  const { reader, folder } = options;
  const assetsId = reader ? readerId : pathOf('src/worker/node-assets.ts');
  return {
    name: 'node-assets',
    enforce: 'pre',
    resolveId: {
      filter: { id: /^(#node-assets|virtual:node-files)$/ },
      handler: (id) => (id === '#node-assets' ? assetsId : nodeFilesId),
    },
    load: {
      filter: { id: /(node-assets|virtual:node-files)$/ },
      handler(id) {
        return id === nodeFilesId ? listFiles(this, folder) : reader?.();
      },
    },
  };
}

/** For the page's worker, which downloads the files from beside its script. */
export const downloadedNodeAssets = (): Plugin => createPlugin({ folder: 'assets/' });

/**
 * For the command line, which reads the files from its own folder.
 * @param location an expression for the URL of a file in that folder.
 */
export const installedNodeAssets = (location: string): Plugin =>
  createPlugin({
    folder: '',
    reader: () => `import { readFileSync } from 'node:fs';
      import { nodeFiles } from 'virtual:node-files';
      export const readNodeAsset = (name) => readFileSync(new URL(nodeFiles[name].file, ${location}));`,
  });

/** For the development server and the tests' bundles: the module contains the assets. */
export const embeddedNodeAssets = (): Plugin => ({
  ...createPlugin({
    reader() {
      const texts = Object.keys(extensions).map(
        (name) => `${name}: '${readNodeAsset(name).toString('base64')}'`,
      );
      return `const texts = { ${texts.join(', ')} };
        export const readNodeAsset = (name) => Uint8Array.from(atob(texts[name]), (byte) => byte.charCodeAt(0));`;
    },
  }),
  hotUpdate({ file }) {
    const reader = this.environment.moduleGraph.getModuleById(readerId);
    return reader && file.startsWith(pathOf('src/node-api/')) ? [reader] : undefined;
  },
});
