/** `lesson preview` outside a clone: serves the built page with the lesson as a pack. */
import { readFileSync, realpathSync, watch } from 'node:fs';
import { createServer, type Server, type ServerResponse } from 'node:http';
import { join } from 'node:path';
import { createPack } from '../../../lesson/pack.ts';
import { isOwnHost } from '../../bridge/host-names.ts';
import { parseRequestTarget } from '../../bridge/http-head.ts';
import { sendFile, sendText } from '../../bridge/static-files.ts';
import { contentsOf, readerOf } from '../folder.ts';
import { redirectToReplay, replayPath } from './replay-link.ts';

/** Editors save a file in several writes. */
const debounceMs = 100;

/** The page drops a lesson with errors from its address, so the script puts it back. */
const reloadScript = `const lesson = location.hash.startsWith('#lesson=') ? location.hash : '';
new EventSource('preview-changes').onmessage = () => {
  if (location.hash === '') history.replaceState(null, '', location.search + lesson);
  location.reload();
};
`;

/** Creates the server. Its pages reload whenever a file in the folder is saved. */
export function previewServer(page: string, folder: string): Server {
  const listeners = new Set<ServerResponse>();
  let timer: NodeJS.Timeout | undefined;
  // On Windows, Node can crash if a watched path has a short name, such as RUNNER~1.
  const watcher = watch(realpathSync.native(folder), { recursive: true }, () => {
    clearTimeout(timer);
    timer = setTimeout(() => listeners.forEach((out) => out.write('data: saved\n\n')), debounceMs);
  });
  const server = createServer((message, out) => {
    const url = parseRequestTarget(message.url);
    if (url === undefined || !isOwnHost(message, '127.0.0.1')) return void out.writeHead(403).end();
    const { pathname } = url;
    if (pathname === '/preview-changes') {
      out.writeHead(200, { 'content-type': 'text/event-stream' }).flushHeaders();
      listeners.add(out.once('close', () => listeners.delete(out)));
    } else if (pathname.startsWith(`${replayPath}/`)) {
      redirectToReplay(folder, pathname.slice(replayPath.length) + url.search, out);
    } else {
      const file = pathname === '/' ? '/index.html' : pathname;
      const text = generatedFile(page, folder, file);
      void (text === undefined ? sendFile(page, url.href, out) : sendText(file, text, out));
    }
  });
  return server.on('close', () => watcher.close());
}

function generatedFile(page: string, folder: string, path: string): string | undefined {
  if (path === '/index.html') {
    const html = readFileSync(join(page, 'index.html'), 'utf8');
    return html.replace('</head>', '<script defer src="./preview.js"></script></head>');
  }
  if (path === '/preview.js') return reloadScript;
  // An offline copy would hide the changes.
  if (path === '/sw.js') return '';
  if (path === '/packs.json') {
    // One pack for each lesson, so that an error in one does not hide the others.
    const { lessons, challenges } = contentsOf(folder);
    return JSON.stringify([...lessons, ...challenges].map((id) => `lessons/${id}.json`));
  }
  const id = /^\/lessons\/([a-z0-9-]+)\.json$/.exec(path)?.[1];
  return id === undefined ? undefined : JSON.stringify(createPack(readerOf(folder), [id]));
}
