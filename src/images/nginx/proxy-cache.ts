/** `proxy_cache`. The responses are files, so they last as long as the volume that holds them. */
import { parentOf } from '../../host/index.ts';
import { type HttpResponse, httpResponse } from '../../host/net/http.ts';
import { bytesOf } from '../../kernel/bytes.ts';
import { hasCorrection } from '../../lib/corrections.ts';
import { md5 } from '../../lib/hashes/digests.ts';
import { parseHttpTime } from '../log-times.ts';
import { directiveArgs, findDirectives } from './configuration.ts';
import { expandNginxVariables, logRequestError, type NginxRequest } from './request.ts';
import { parameterOf, parseTime } from './values.ts';

export interface CacheFile {
  readonly key: string;
  readonly path: string;
}

/** Returns the file for a request's response, or undefined if the request does not use a cache. */
export function cacheFileOf(context: NginxRequest, defaultKey: string): CacheFile | undefined {
  const { scope, request, process, configuration } = context;
  const [zone = 'off'] = directiveArgs(scope, 'proxy_cache') ?? [];
  if (zone === 'off' || !/^(GET|HEAD)$/.test(request.method)) return undefined;
  if (!hasCorrection(process.machine, 'nginxProxyCache')) return undefined;
  const name = expandNginxVariables(context, zone);
  const args = findDirectives(configuration.http, 'proxy_cache_path').find(
    (one) => parameterOf(one.args, 'keys_zone')?.split(':')[0] === name,
  )?.args;
  if (args === undefined) {
    logRequestError(context, `cache "${name}" not found`);
    return undefined;
  }
  const ownKey = directiveArgs(scope, 'proxy_cache_key')?.[0];
  const key = ownKey === undefined ? defaultKey : expandNginxVariables(context, ownKey);
  // The first response has the key's own file. Other variants, by its `Vary` header, have theirs.
  const path = pathFor(args, key);
  const [, vary = '', stored = ''] =
    /^\d+\t([^\t]*)\t(\w*)/.exec(process.files.read(path) ?? '') ?? [];
  const variant = variantOf(context, vary);
  return { key, path: variant === stored ? path : pathFor(args, key + variant) };
}

/** @param args those of `proxy_cache_path`. */
function pathFor(args: readonly string[], key: string): string {
  const hash = md5(bytesOf(key));
  // Each level of directories is named after the next characters from the end of the hash.
  let end = hash.length;
  const levels = (parameterOf(args, 'levels')?.split(':') ?? []).map(Number).map((length) => {
    end -= length;
    return hash.slice(end, end + length);
  });
  return [args[0], ...levels, hash].join('/');
}

/** Returns a hash of the request headers that a `Vary` header names, or '' if it is empty. */
const variantOf = ({ request }: NginxRequest, vary: string): string =>
  vary && md5(bytesOf(JSON.stringify(vary.split(',').map((name) => request.headers[name]))));

const headerOf = ({ headers }: HttpResponse, wanted: string): string =>
  Object.entries(headers).find(([name]) => name.toLowerCase() === wanted)?.[1] ?? '';

/** Returns the stored response if it is still valid, and sets `$upstream_cache_status`. */
export function readCache(
  { process, variables }: NginxRequest,
  { path }: CacheFile,
): HttpResponse | undefined {
  const [, validUntil, status, head = '', body = ''] =
    /^(\d+)\t[^\n]*\nKEY: [^\n]*\nHTTP\/1.1 (\d+)(.*?)\r\n\r\n(.*)/s.exec(
      process.files.read(path) ?? '',
    ) ?? [];
  const isValid = Number(validUntil) > process.site.clock;
  variables.set('upstream_cache_status', isValid ? 'HIT' : validUntil ? 'EXPIRED' : 'MISS');
  if (!isValid) return undefined;
  const headers = [...head.matchAll(/^([\w-]+): (.*)/gm)].map(
    ([, name = '', value = '']) => [name, value] as const,
  );
  return httpResponse(Number(status), body, Object.fromEntries(headers));
}

export function writeCache(
  context: NginxRequest,
  { key, path }: CacheFile,
  response: HttpResponse,
): void {
  const { files, site } = context.process;
  const validMs = validityOf(context, response);
  if (validMs <= 0) return;
  const { status, reason, headers, body } = response;
  const vary = headerOf(response, 'vary').toLowerCase().replaceAll(/\s/g, '');
  const text = [
    `${Math.floor(site.clock + validMs)}\t${vary}\t${variantOf(context, vary)}\nKEY: ${key}\nHTTP/1.1 ${status} ${reason}`,
    ...Object.entries(headers).map((header) => header.join(': ')),
    '',
    body,
  ].join('\r\n');
  const error = files.makeDirectory(parentOf(path)) ?? files.write(path, text);
  if (error !== undefined) logRequestError(context, `open() "${path}" failed (${error})`);
}

/** Returns how long a response may be reused, in ms. Its headers take precedence over `proxy_cache_valid`. */
function validityOf({ scope, process }: NginxRequest, response: HttpResponse): number {
  const { status } = response;
  const header = (name: string): string => headerOf(response, name);
  const control = header('cache-control');
  const isPartial = status === 206 || status === 304;
  if (
    isPartial ||
    header('vary') === '*' ||
    header('set-cookie') ||
    /no-cache|no-store|private/.test(control)
  )
    return 0;
  const seconds = (/s-maxage=(\d+)/.exec(control) ?? /max-age=(\d+)/.exec(control))?.[1];
  if (seconds !== undefined) return Number(seconds) * 1000;
  if (header('expires')) return (parseHttpTime(header('expires')) ?? 0) - process.site.clock;
  const rule = findDirectives(scope, 'proxy_cache_valid').find(({ args }) =>
    (args.length === 1 ? ['200', '301', '302'] : args.slice(0, -1)).some(
      (code) => code === 'any' || code === String(status),
    ),
  );
  return parseTime(rule?.args.at(-1) ?? '') ?? 0;
}
