/** Files below `root` or `alias`: src/http/modules/ngx_http_static_module.c. */
import type { HttpResponse } from '../../host/net/http.ts';
import { httpTime } from '../log-times.ts';
import { blocksOf, directiveArgs } from './configuration.ts';
import { buildResponse, defaultStatusPage } from './pages.ts';
import { logRequestError, expandNginxVariables, type NginxRequest } from './request.ts';
import { byteLength } from '../../kernel/bytes.ts';
import { cachedByDirectives } from './syntax.ts';
import { workerIdentityOf } from './start-up.ts';

export const defaultType = ({ scope }: NginxRequest): string =>
  directiveArgs(scope, 'default_type')?.[0] ?? 'text/plain';

const typesIn = cachedByDirectives((directives) =>
  blocksOf(directives, 'types').flatMap(({ block = [] }) => block),
);

function typeOf(context: NginxRequest, path: string): string {
  const extension = path.slice(path.lastIndexOf('.') + 1);
  for (let at: typeof context.scope | undefined = context.scope; at !== undefined; at = at.outer) {
    const tables = typesIn(at.directives);
    if (tables.length > 0)
      return tables.find(({ args }) => args.includes(extension))?.name ?? defaultType(context);
  }
  // The built-in types, used if there is no `types` block.
  return (
    { html: 'text/html', gif: 'image/gif', jpg: 'image/jpeg' }[extension] ?? defaultType(context)
  );
}

/** Maps a URI to a file path. */
export function fileOf(context: NginxRequest, uri = context.uri): string {
  const alias = context.location.directives.find(({ name }) => name === 'alias')?.args[0];
  if (alias !== undefined)
    return expandNginxVariables(context, alias) + uri.slice(context.prefix.length);
  const root = expandNginxVariables(context, directiveArgs(context.scope, 'root')?.[0] ?? 'html');
  return `${root.startsWith('/') ? root.replace(/\/$/, '') : `/etc/nginx/${root}`}${uri}`;
}

export function serveStaticFile(context: NginxRequest): HttpResponse {
  const { process, request, uri } = context;
  const path = fileOf(context);
  if (request.method !== 'GET' && request.method !== 'HEAD') return defaultStatusPage(context, 405);
  if (uri.endsWith('/')) return serveIndex(context, path);
  context.file = path;
  const entry = process.files.stat(path);
  if (entry?.type === 'directory') {
    const Location = `${uri}/${context.args === '' ? '' : `?${context.args}`}`;
    return defaultStatusPage(context, 301, { Location });
  }
  if (entry === undefined) {
    if (directiveArgs(context.scope, 'log_not_found')?.[0] !== 'off')
      logRequestError(context, `open() "${path}" failed (2: No such file or directory)`);
    return defaultStatusPage(context, 404);
  }
  return page(context, path);
}

function page(context: NginxRequest, path: string): HttpResponse {
  const { files } = context.process;
  if (files.as(workerIdentityOf(context.process, context.configuration)).isRefused(path)) {
    logRequestError(context, `open() "${path}" failed (13: Permission denied)`);
    return defaultStatusPage(context, 403);
  }
  const text = files.read(path) ?? '';
  const writtenAt = files.writtenAt(path);
  const headers: Record<string, string> = { 'Last-Modified': httpTime(writtenAt) };
  const hasTag = directiveArgs(context.scope, 'etag')?.[0] !== 'off';
  if (hasTag) headers['ETag'] = `"${hex(writtenAt / 1000)}-${hex(byteLength(text))}"`;
  if (isNotModified(context, headers)) return buildResponse(context, 304, '', '', headers);
  headers['Accept-Ranges'] = 'bytes';
  return buildResponse(context, 200, text, typeOf(context, path), headers);
}

const hex = (count: number) => Math.floor(count).toString(16);

/**
 * Whether the client's cached copy is current:
 * src/http/modules/ngx_http_not_modified_filter_module.c.
 */
function isNotModified(
  { request: { headers } }: NginxRequest,
  { 'Last-Modified': modified, ETag }: Readonly<Record<string, string>>,
): boolean {
  const tags = headers['if-none-match'];
  if (tags === undefined) return headers['if-modified-since'] === modified;
  return tags.split(',').some((tag) => ['*', ETag].includes(tag.trim().replace(/^W\//, '')));
}

function serveIndex(context: NginxRequest, folder: string): HttpResponse {
  const { files } = context.process;
  const names = directiveArgs(context.scope, 'index') ?? ['index.html'];
  const found = names
    .map((name) => folder + expandNginxVariables(context, name))
    .find((path) => files.read(path) !== undefined);
  if (found !== undefined) {
    context.file = found;
    return page(context, found);
  }
  if (files.stat(folder)?.type !== 'directory') {
    const first = folder + (names[0] ?? '');
    logRequestError(context, `"${first}" is not found (2: No such file or directory)`);
    return defaultStatusPage(context, 404);
  }
  if (directiveArgs(context.scope, 'autoindex')?.[0] === 'on') return listing(context, folder);
  logRequestError(context, `directory index of "${folder}" is forbidden`);
  return defaultStatusPage(context, 403);
}

function listing(context: NginxRequest, folder: string): HttpResponse {
  const { files } = context.process;
  const rows = (files.list(folder) ?? []).map((name) => {
    const isFolder = files.stat(`${folder}${name}`)?.type === 'directory';
    const shown = isFolder ? `${name}/` : name;
    return `<a href="${shown}">${shown}</a>\r\n`;
  });
  const title = `Index of ${context.uri}`;
  const text =
    `<html>\r\n<head><title>${title}</title></head>\r\n<body>\r\n<h1>${title}</h1><hr><pre>` +
    `<a href="../">../</a>\r\n${rows.join('')}</pre><hr></body>\r\n</html>\r\n`;
  return buildResponse(context, 200, text, 'text/html');
}
