/** Files below `root` or `alias`: src/http/modules/ngx_http_static_module.c. */
import type { HttpResponse } from '../../host/net/http.ts';
import { httpTime } from '../log-times.ts';
import { blocksOf, directiveArgs } from './configuration.ts';
import { buildResponse, defaultStatusPage } from './pages.ts';
import { logRequestError, expandNginxVariables, type NginxRequest } from './request.ts';
import { byteLength } from '../../kernel/bytes.ts';

export const defaultType = ({ scope }: NginxRequest): string =>
  directiveArgs(scope, 'default_type')?.[0] ?? 'text/plain';

function typeOf(visit: NginxRequest, path: string): string {
  const extension = path.slice(path.lastIndexOf('.') + 1);
  for (let at: typeof visit.scope | undefined = visit.scope; at !== undefined; at = at.outer) {
    const tables = blocksOf(at.directives, 'types').flatMap(({ block = [] }) => block);
    if (tables.length > 0)
      return tables.find(({ args }) => args.includes(extension))?.name ?? defaultType(visit);
  }
  // The built-in types, used if there is no `types` block.
  return (
    { html: 'text/html', gif: 'image/gif', jpg: 'image/jpeg' }[extension] ?? defaultType(visit)
  );
}

/** Maps a URI to a file path. */
export function fileOf(visit: NginxRequest, uri = visit.uri): string {
  const alias = visit.scope.directives.find(({ name }) => name === 'alias')?.args[0];
  if (alias !== undefined)
    return expandNginxVariables(visit, alias) + uri.slice(visit.prefix.length);
  const root = expandNginxVariables(visit, directiveArgs(visit.scope, 'root')?.[0] ?? 'html');
  return `${root.startsWith('/') ? root.replace(/\/$/, '') : `/etc/nginx/${root}`}${uri}`;
}

export function serveStaticFile(visit: NginxRequest): HttpResponse {
  const { process, request, uri } = visit;
  const path = fileOf(visit);
  if (request.method !== 'GET' && request.method !== 'HEAD') return defaultStatusPage(visit, 405);
  if (uri.endsWith('/')) return serveIndex(visit, path);
  visit.file = path;
  const entry = process.files.stat(path);
  if (entry?.type === 'directory') {
    const host = request.headers['host'] ?? '';
    const Location = `http://${host}${uri}/${visit.args === '' ? '' : `?${visit.args}`}`;
    return defaultStatusPage(visit, 301, { Location });
  }
  if (entry === undefined) {
    logRequestError(visit, `open() "${path}" failed (2: No such file or directory)`);
    return defaultStatusPage(visit, 404);
  }
  return page(visit, path);
}

function page(visit: NginxRequest, path: string): HttpResponse {
  const { files } = visit.process;
  const text = files.read(path) ?? '';
  const writtenAt = files.writtenAt(path);
  const modified = { 'Last-Modified': httpTime(writtenAt) };
  const hasTag = directiveArgs(visit.scope, 'etag')?.[0] !== 'off';
  const ETag = `"${hex(writtenAt / 1000)}-${hex(byteLength(text))}"`;
  const known = { ...modified, ...(hasTag ? { ETag } : {}) };
  return isNotModified(visit, known)
    ? buildResponse(visit, 304, '', '', known)
    : buildResponse(visit, 200, text, typeOf(visit, path), { ...known, 'Accept-Ranges': 'bytes' });
}

const hex = (count: number) => Math.floor(count).toString(16);

/**
 * Whether the client's cached copy is current:
 * src/http/modules/ngx_http_not_modified_filter_module.c.
 */
function isNotModified(
  { request: { headers } }: NginxRequest,
  { 'Last-Modified': modified, ETag }: { readonly 'Last-Modified': string; readonly ETag?: string },
): boolean {
  const tags = headers['if-none-match'];
  if (tags === undefined) return headers['if-modified-since'] === modified;
  return tags.split(',').some((tag) => ['*', ETag].includes(tag.trim().replace(/^W\//, '')));
}

function serveIndex(visit: NginxRequest, folder: string): HttpResponse {
  const { files } = visit.process;
  const names = directiveArgs(visit.scope, 'index') ?? ['index.html'];
  const found = names
    .map((name) => folder + expandNginxVariables(visit, name))
    .find((path) => files.read(path) !== undefined);
  if (found !== undefined) {
    visit.file = found;
    return page(visit, found);
  }
  if (files.stat(folder)?.type !== 'directory') {
    const first = folder + (names[0] ?? '');
    logRequestError(visit, `"${first}" is not found (2: No such file or directory)`);
    return defaultStatusPage(visit, 404);
  }
  if (directiveArgs(visit.scope, 'autoindex')?.[0] === 'on') return listing(visit, folder);
  logRequestError(visit, `directory index of "${folder}" is forbidden`);
  return defaultStatusPage(visit, 403);
}

function listing(visit: NginxRequest, folder: string): HttpResponse {
  const { files } = visit.process;
  const rows = (files.list(folder) ?? []).map((name) => {
    const isFolder = files.stat(`${folder}${name}`)?.type === 'directory';
    const shown = isFolder ? `${name}/` : name;
    return `<a href="${shown}">${shown}</a>\r\n`;
  });
  const title = `Index of ${visit.uri}`;
  const text =
    `<html>\r\n<head><title>${title}</title></head>\r\n<body>\r\n<h1>${title}</h1><hr><pre>` +
    `<a href="../">../</a>\r\n${rows.join('')}</pre><hr></body>\r\n</html>\r\n`;
  return buildResponse(visit, 200, text, 'text/html');
}
