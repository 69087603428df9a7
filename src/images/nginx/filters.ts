/** Changes a response before it is sent, as the modules sub, charset, headers and gzip do. */
import { gzipSync } from 'fflate';
import type { HttpResponse } from '../../host/net/http.ts';
import { byteLength, bytesOf, textOf } from '../../kernel/bytes.ts';
import { httpTime } from '../log-times.ts';
import { directiveArgs, findDirectives } from './configuration.ts';
import { type NginxRequest, expandNginxVariables } from './request.ts';
import { parseSize, parseTime } from './values.ts';

type Headers = Record<string, string>;

export function filterResponse(context: NginxRequest, response: HttpResponse): HttpResponse {
  const { status } = response;
  const headers = Object.assign<Headers, Headers>({}, response.headers);
  const text = substitute(context, headers, response.body);
  addCharset(context, headers);
  if (successes.has(status)) addExpiry(context, headers);
  for (const { args } of findDirectives(context.scope, 'add_header')) {
    if (successes.has(status) || args[2] === 'always')
      addHeader(headers, args[0] ?? '', expandNginxVariables(context, args[1] ?? ''));
  }
  context.runtime.extension?.filterHeaders(context, headers);
  const body = [200, 403, 404].includes(status) ? compress(context, headers, text) : text;
  return { ...response, headers, body: context.request.method === 'HEAD' ? '' : body };
}

const successes = new Set([200, 201, 204, 206, 301, 302, 303, 304, 307, 308]);

/** Sets a header, unless the value is empty. A second cookie is kept under the lower-case name. */
export function addHeader(headers: Headers, name: string, value: string): void {
  if (value !== '') headers[name === 'Set-Cookie' && name in headers ? 'set-cookie' : name] = value;
}

/** Whether the response is HTML, or has one of the types that a directive lists. */
function hasType({ scope }: NginxRequest, headers: Headers, directive: string): boolean {
  const type = headers['Content-Type']?.split(';')[0];
  const listed = findDirectives(scope, directive).flatMap(({ args }) => args);
  return ['text/html', ...listed].some((one) => one === type || one === '*');
}

/** `sub_filter` */
function substitute(context: NginxRequest, headers: Headers, body: string): string {
  const rules = findDirectives(context.scope, 'sub_filter');
  if (rules.length === 0 || !hasType(context, headers, 'sub_filter_types')) return body;
  const flags = directiveArgs(context.scope, 'sub_filter_once')?.[0] === 'off' ? 'gi' : 'i';
  let text = body;
  for (const { args } of rules) {
    const [from = '', to = ''] = args.map((word) => expandNginxVariables(context, word));
    text = text.replace(new RegExp(from.replaceAll(/[^\w\s]/g, '\\$&'), flags), () => to);
  }
  for (const name of ['ETag', 'Last-Modified', 'Accept-Ranges']) delete headers[name];
  if (text !== body) headers['Content-Length'] = String(byteLength(text));
  return text;
}

const textTypes = /^(text\/(html|xml|plain|vnd\.wap\.wml)|application\/(javascript|rss\+xml))$/;

function addCharset({ scope }: NginxRequest, headers: Headers): void {
  const charset = directiveArgs(scope, 'charset')?.[0] ?? 'off';
  if (charset !== 'off' && textTypes.test(headers['Content-Type'] ?? ''))
    headers['Content-Type'] += `; charset=${charset}`;
}

/** `expires` */
function addExpiry(context: NginxRequest, headers: Headers): void {
  const value = expandNginxVariables(
    context,
    directiveArgs(context.scope, 'expires')?.at(-1) ?? '',
  );
  const set = (expires: string, control: string) =>
    Object.assign(headers, { Expires: expires, 'Cache-Control': control });
  const ms = parseTime(value.replace(/^[+-]/, ''));
  const { clock } = context.process.site;
  if (value === 'epoch') set('Thu, 01 Jan 1970 00:00:01 GMT', 'no-cache');
  else if (value === 'max') set('Thu, 31 Dec 2037 23:55:55 GMT', 'max-age=315360000');
  else if (ms !== undefined && value.startsWith('-')) set(httpTime(clock - ms), 'no-cache');
  else if (ms !== undefined) set(httpTime(clock + ms), `max-age=${Math.floor(ms / 1000)}`);
}

/** `gzip` */
function compress(context: NginxRequest, headers: Headers, body: string): string {
  const value = (name: string) => directiveArgs(context.scope, name)?.[0];
  if (value('gzip') !== 'on' || 'Content-Encoding' in headers) return body;
  const size = Number(headers['Content-Length']);
  if (size < (parseSize(value('gzip_min_length') ?? '') ?? 20)) return body;
  if (!hasType(context, headers, 'gzip_types')) return body;
  if (value('gzip_vary') === 'on') headers['Vary'] = 'Accept-Encoding';
  if (!/\bgzip\b/.test(context.request.headers['accept-encoding'] ?? '')) return body;
  for (const name of ['Content-Length', 'Accept-Ranges']) delete headers[name];
  if (headers['ETag']?.startsWith('"')) headers['ETag'] = `W/${headers['ETag']}`;
  if (context.request.method !== 'HEAD') headers['Transfer-Encoding'] = 'chunked';
  headers['Content-Encoding'] = 'gzip';
  const level = Math.min(9, Number(value('gzip_comp_level') ?? 1)) as 1;
  return textOf(gzipSync(bytesOf(body), { mtime: 0, level }));
}
