import { build, type Plugin, type Rolldown } from 'vite';
import { embeddedNodeAssets } from './node/plugins.ts';

/**
 * Makes the development server send a module and all that it imports as one file. A browser needs
 * far longer to fetch a thousand modules one by one than Vite needs to bundle them.
 * @param entry an absolute path. Other modules get their own copies of what it imports. It is
 * bundled once, so a change to its imports needs a restart.
 */
export function prebundle(entry: string): Plugin {
  return {
    name: 'prebundle',
    enforce: 'pre',
    async load(id) {
      if (id !== entry) return undefined;
      const [{ output }] = (await build({
        configFile: false,
        plugins: [embeddedNodeAssets()],
        logLevel: 'warn',
        build: {
          write: false,
          minify: false,
          target: 'esnext',
          lib: { entry, formats: ['es'] },
          rolldownOptions: { output: { codeSplitting: false } },
        },
      })) as [Rolldown.RolldownOutput];
      return { code: output[0].code, map: { mappings: '' } };
    },
  };
}
