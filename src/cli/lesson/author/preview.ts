/** `lesson preview`: serves the page with a lesson, and reloads on each save. */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Plugin } from 'vite';
import { listen } from '../../bridge/listen.ts';
import { builtPage } from '../../built-page.ts';
import { UsageError } from '../../command.ts';
import { warnOfBuiltInId } from './pack.ts';
import { previewServer } from './preview-built.ts';
import { redirectToReplay, replayPath } from './replay-link.ts';
import { languages, lessonLanguages } from '../../../lib/languages.ts';

/** Serves until the process is stopped. */
export async function previewLesson(folder: string, id: string, port: number): Promise<never> {
  const isInClone = existsSync(resolve(folder, '../src/app/App.svelte'));
  const address = isInClone ? await serveSource(folder, port) : await serveBuilt(folder, port);
  if (!isInClone) warnOfBuiltInId(folder, id);
  for (const code of lessonLanguages)
    console.log(`${languages[code].name}: ${address}?lang=${code}#lesson=${id}`);
  console.log('Press Ctrl-C to stop.');
  return await new Promise(() => undefined);
}

async function serveBuilt(folder: string, port: number): Promise<string> {
  const server = previewServer(builtPage(), folder);
  return `http://127.0.0.1:${await listen(server, { host: '127.0.0.1', port, flag: 'port' })}/`;
}

/** In a clone, the folder's lessons are the built-in ones, so the page is compiled with them. */
async function serveSource(folder: string, port: number): Promise<string> {
  const replays: Plugin = {
    name: 'kubarium-replays',
    configureServer({ middlewares }) {
      middlewares.use(replayPath, ({ url = '' }, out) => redirectToReplay(folder, url, out));
    },
  };
  const { createServer } = await import('vite');
  const server = await createServer({
    root: resolve(folder, '..'),
    logLevel: 'error',
    // On another port, the links of `lesson check` would lead to another server.
    server: { host: '127.0.0.1', port, strictPort: true },
    plugins: [replays],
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
  return server.resolvedUrls?.local[0] ?? '';
}
