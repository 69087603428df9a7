/**
 * Serves the app on its own port: the built page's files, and a WebSocket through which the page
 * shows the served world instead of running its own.
 */
import { existsSync } from 'node:fs';
import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import http from 'node:http';
import https from 'node:https';
import type { Duplex } from 'node:stream';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { WebSocketServer } from 'ws';
import { servePage } from '../live/page-socket.ts';
import type { LivePlayback } from '../live/live-playback.ts';
import type { KeyPair } from './certificates.ts';
import { answerClientErrors } from './client-errors.ts';
import { parseRequestTarget } from './http-head.ts';
import { listen } from './listen.ts';
import { hostInUrl } from './host-names.ts';
import { isSameOrigin, isSameToken, unregisteringWorker } from './page-guards.ts';
import { sendFile } from './static-files.ts';

export interface AppOptions {
  readonly host: string;
  readonly port: number;
  readonly live: LivePlayback;
  /** The page's credential, which comes in the URL and is then stored in a cookie. */
  readonly token: string;
  /** Required beyond loopback. */
  readonly tls?: KeyPair | undefined;
}

/** The maximum size of a message from a page, which is a command, a file or an import. */
const maxMessageBytes = 32 * 1024 * 1024;

/** Serves the page. Returns the text for the `app` line that `serve` prints. */
export async function serveApp(options: AppOptions): Promise<string> {
  const root = path.resolve(path.dirname(fileURLToPath(import.meta.url)), '../dist');
  if (!existsSync(path.join(root, 'index.html'))) return 'not built (npm start builds it)';
  const { host, port, token, tls } = options;
  const got = await listen(appServer(root, options), { host, port, flag: 'port' });
  const address = `${tls === undefined ? 'http' : 'https'}://${hostInUrl(host)}:${got}/`;
  return `${address}?token=${token}`;
}

/** Creates the server for the built page in `root` and for the served world. */
export function appServer(root: string, { live, token, tls }: AppOptions): Server {
  const sockets = new WebSocketServer({ noServer: true, maxPayload: maxMessageBytes });
  const isAllowed = (message: IncomingMessage): boolean => isSameToken(cookieOf(message), token);
  const server = tls === undefined ? http.createServer() : https.createServer(tls);
  answerClientErrors(server);
  server.on('request', (message, out) => {
    if (message.method !== 'GET' && message.method !== 'HEAD') return plain(out, 405, 'GET only');
    const url = parseRequestTarget(message.url);
    if (url === undefined) return plain(out, 400, 'this address cannot be read');
    // Without the token: an earlier page's worker would keep the printed address from arriving here.
    if (url.pathname === '/sw.js') return script(out, unregisteringWorker);
    if (isSameToken(url.searchParams.get('token') ?? '', token)) {
      // Not `Strict`: the cookie would not be sent after a click on a link from another site.
      const rules = `HttpOnly; SameSite=Lax; Path=/${tls === undefined ? '' : '; Secure'}`;
      return redirect(out, url, [`${cookieName(message)}=${token}; ${rules}`]);
    }
    if (!isAllowed(message)) return plain(out, 403, 'open the address that kubarium serve printed');
    // Not `/index.html`: a lesson runs there, in a cluster of its own.
    if (url.pathname === '/' && !url.searchParams.has('served')) return redirect(out, url, []);
    void sendFile(root, url.href, out);
  });
  server.on('upgrade', (message: IncomingMessage, socket: Duplex, head: Buffer) => {
    socket.on('error', () => socket.destroy());
    const isHere = parseRequestTarget(message.url)?.pathname === '/live';
    if (!isHere || !isAllowed(message) || !isSameOrigin(message)) {
      return void socket.end('HTTP/1.1 403 Forbidden\r\nconnection: close\r\n\r\n');
    }
    sockets.handleUpgrade(message, socket, head, (page) => servePage(page, live));
  });
  return server;
}

/** A host's ports share their cookies, so each server needs a name of its own. */
const cookieName = ({ socket }: IncomingMessage): string => `kubarium-${socket.localPort}`;

const cookieOf = (message: IncomingMessage): string =>
  new RegExp(`(?:^|; *)${cookieName(message)}=([^;]*)`).exec(message.headers.cookie ?? '')?.[1] ??
  '';

/** Redirects to the served page, with the address's other options. */
function redirect(out: ServerResponse, { searchParams }: URL, cookies: string[]): void {
  const others = new URLSearchParams(
    [...searchParams].filter(([name]) => !/^(token|served)$/.test(name)),
  );
  const location = others.size === 0 ? '/?served' : `/?served&${others}`;
  out.writeHead(302, { location, 'cache-control': 'no-store', 'set-cookie': cookies });
  out.end();
}

function script(out: ServerResponse, text: string): void {
  out.writeHead(200, {
    'content-type': 'text/javascript; charset=utf-8',
    'cache-control': 'no-store',
  });
  out.end(text);
}

function plain(out: ServerResponse, status: number, text: string): void {
  out.writeHead(status, { 'content-type': 'text/plain; charset=utf-8' });
  out.end(`${text}\n`);
}
