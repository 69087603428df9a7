/** `lesson preview`: serves the page with a lesson in both languages, and reloads on each save. */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Plugin } from 'vite';
import { UsageError } from '../../command.ts';
import { redirectPage, replayPath, sessionAt } from './replay-link.ts';

/** A Vite plugin that serves the replay links that `lesson check` prints. */
const replayPlugin = (folder: string): Plugin => ({
  name: 'kubarium-replays',
  configureServer({ middlewares }) {
    middlewares.use(replayPath, ({ url = '' }, response) => {
      try {
        const page = redirectPage(sessionAt(folder, url));
        response.writeHead(200, { 'content-type': 'text/html' }).end(page);
      } catch (problem) {
        if (!(problem instanceof UsageError)) throw problem;
        response
          .writeHead(404, { 'content-type': 'text/plain; charset=utf-8' })
          .end(problem.message);
      }
    });
  },
});

/** Serves until the process is stopped. */
export async function previewLesson(folder: string, id: string, port: number): Promise<never> {
  const root = resolve(folder, '..');
  if (!existsSync(resolve(root, 'vite.config.ts'))) {
    throw new UsageError(
      `${folder} is not in a clone of Kubarium, so the preview cannot be built`,
      1,
    );
  }
  const { createServer } = await import('vite');
  const server = await createServer({
    root,
    logLevel: 'error',
    // On another port, the links of `lesson check` would lead to another server.
    server: { host: '127.0.0.1', port, strictPort: true },
    plugins: [replayPlugin(folder)],
  });
  try {
    await server.listen();
  } catch (problem) {
    await server.close();
    throw new UsageError(
      `${(problem as Error).message}: pass another --port to both preview and check`,
      1,
    );
  }
  const [address = ''] = server.resolvedUrls?.local ?? [];
  for (const [name, language] of [
    ['English', 'en'],
    ['中文', 'zh'],
  ] as const) {
    console.log(`${name}: ${address}?lang=${language}#lesson=${id}`);
  }
  console.log('Press Ctrl-C to stop.');
  return await new Promise(() => undefined);
}
