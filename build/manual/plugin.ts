import type { Plugin } from 'vite';
import { contentTypeOf } from '../../src/cli/bridge/static-files.ts';
import { buildManual, type ManualFiles } from './build-manual.ts';

/**
 * Adds the manual to the build. The development server builds it on request.
 * @param plugins for the bundle of the manual's script.
 */
export function manual(plugins: Plugin[]): Plugin {
  return {
    name: 'manual',
    async generateBundle() {
      const { root, build } = this.environment.config;
      for (const [path, source] of await buildManual(root, { plugins, target: build.target }))
        this.emitFile({ type: 'asset', fileName: `manual/${path}`, source });
    },
    configureServer({ middlewares, config, watcher }) {
      let built: Promise<ManualFiles> | undefined;
      watcher.on('all', () => (built = undefined));
      middlewares.use(({ url = '' }, out, next) => {
        const path = /^\/manual(\/[^?]*)/.exec(url)?.[1]?.replace(/\/$/, '/index.html').slice(1);
        if (path === undefined) return next();
        built ??= buildManual(config.root);
        built.then((files) => {
          out.writeHead(files.has(path) ? 200 : 404, { 'content-type': contentTypeOf(path) });
          return out.end(files.get(path));
        }, next);
      });
    },
  };
}
