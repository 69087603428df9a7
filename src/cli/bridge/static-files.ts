/** Serves the built page's files, compressed. All of Kubarium's servers use this module. */
import { createHash } from 'node:crypto';
import { readFile, realpath, stat } from 'node:fs/promises';
import type { IncomingHttpHeaders, OutgoingHttpHeaders, ServerResponse } from 'node:http';
import path from 'node:path';
import { compressedContent } from '../compression/copies.ts';
import { chooseEncoding, type Encoding, isCompressible } from '../compression/encodings.ts';

export interface FileResponse {
  readonly status: number;
  readonly headers: OutgoingHttpHeaders;
  readonly body?: Buffer;
}

/** A file on disk, or a text that a server has generated. */
interface Source {
  readonly name: string;
  /** A text that changes whenever the content does. */
  readonly version: string;
  readonly isImmutable: boolean;
  readonly read: (encoding: Encoding | undefined) => Promise<Buffer>;
}

interface Content {
  readonly body: Buffer;
  readonly etag: string;
}

const types: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.txt': 'text/plain; charset=utf-8',
  '.json': 'application/json',
  '.xml': 'application/xml',
  '.wasm': 'application/wasm',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.gif': 'image/gif',
  '.webp': 'image/webp',
  '.ttf': 'font/ttf',
  '.woff2': 'font/woff2',
  '.map': 'application/json',
};

const notFound: FileResponse = {
  status: 404,
  headers: { 'content-type': types['.txt'], 'cache-control': 'no-store' },
  body: Buffer.from('not found\n'),
};

/** The latest content by encoding and name. Requests that arrive together share one promise. */
const contents = new Map<string, { version: string; content: Promise<Content> }>();

export const contentTypeOf = (file: string): string =>
  types[path.extname(file)] ?? 'application/octet-stream';

/** Responds with a file from a folder, or with 404. */
export async function sendFile(root: string, url: string, out: ServerResponse): Promise<void> {
  send(await fileResponse(root, url, out.req.headers), out);
}

/** Responds with a text, as if it were a file of this name. */
export async function sendText(name: string, text: string, out: ServerResponse): Promise<void> {
  const read: Source['read'] = async (encoding) =>
    encoding ? encoding.compress(Buffer.from(text)) : Buffer.from(text);
  send(await responseFor({ name, version: text, isImmutable: false, read }, out.req.headers), out);
}

/** Returns the response to a request for a file. A folder's address stands for its `index.html`. */
export async function fileResponse(
  root: string,
  url: string,
  request: IncomingHttpHeaders,
): Promise<FileResponse> {
  try {
    const { pathname, search } = new URL(url, 'http://localhost');
    const folder = path.resolve(root) + path.sep;
    const file = path.join(folder, decodeURIComponent(pathname.replace(/\/$/, '/index.html')));
    if (!file.startsWith(folder)) return notFound;
    const found = await stat(file);
    if (found.isDirectory()) {
      // The relative links of the folder's page need the final slash.
      const location = `./${path.posix.basename(pathname)}/${search}`;
      return { status: 302, headers: { location } };
    }
    if (!found.isFile()) return notFound;
    const source: Source = {
      // Where letter case is ignored, one file has many names.
      name: await realpath(file),
      version: [found.size, found.mtimeMs, found.ctimeMs].join(),
      isImmutable: path.dirname(file) === `${folder}assets`,
      async read(encoding) {
        const content = await readFile(file);
        return encoding ? compressedContent(file, content, encoding) : content;
      },
    };
    return await responseFor(source, request);
  } catch {
    return notFound;
  }
}

async function responseFor(source: Source, request: IncomingHttpHeaders): Promise<FileResponse> {
  const canCompress = isCompressible(source.name);
  const encoding = canCompress ? chooseEncoding(request['accept-encoding']) : undefined;
  const { body, etag } = await contentOf(source, encoding);
  const caching = {
    etag,
    'cache-control': source.isImmutable ? 'max-age=31536000, immutable' : 'no-cache',
    ...(canCompress && { vary: 'Accept-Encoding' }),
  };
  const known = request['if-none-match'];
  if (known === '*' || known?.includes(etag)) return { status: 304, headers: caching };
  const headers = {
    ...caching,
    'content-type': contentTypeOf(source.name),
    'content-length': body.length,
    ...(encoding && { 'content-encoding': encoding.name }),
  };
  return { status: 200, headers, body };
}

function contentOf({ name, version, read }: Source, encoding?: Encoding): Promise<Content> {
  const key = `${encoding?.name ?? 'identity'} ${name}`;
  const cached = contents.get(key);
  if (cached?.version === version) return cached.content;
  const content = read(encoding).then((body) => ({
    body,
    etag: `"${createHash('sha1').update(body).digest('base64url')}"`,
  }));
  contents.set(key, { version, content });
  content.catch(() => contents.delete(key));
  return content;
}

/** Writes a response. For a HEAD request, Node leaves out the body. */
function send({ status, headers, body }: FileResponse, out: ServerResponse): void {
  out.writeHead(status, headers).end(body);
}
