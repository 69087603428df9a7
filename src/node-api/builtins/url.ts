/** The module `url`, with the older `parse` and `format`. */
import { invalidType, missingFunctions } from '../errors.ts';
import { fileURLToPath, pathToFileURL } from './file-url.ts';
import { querystring } from './querystring.ts';

const urlParts =
  /^(?:([a-z][a-z\d+.-]*:)(?:(\/\/)(?:([^/?#]*)@)?(\[[^\]]*\]|[^:/?#]*)(?::(\d*))?)?)?([^?#]*)(\?[^#]*)?(#.*)?$/is;

class Url {
  protocol: string | null = null;
  slashes: boolean | null = null;
  auth: string | null = null;
  host: string | null = null;
  port: string | null = null;
  hostname: string | null = null;
  hash: string | null = null;
  search: string | null = null;
  query: string | object | null = null;
  pathname: string | null = null;
  path: string | null = null;
  href: string | null = null;

  format(): string {
    return format(this);
  }
}

function parse(text: unknown, parsesQuery = false): Url {
  if (typeof text !== 'string') throw invalidType('url', 'string', text);
  const [, protocol, slashes, auth, hostname, port, pathname, search, hash] =
    urlParts.exec(text.trim().replace(/[ "'<>^`{|}]/g, escape)) ?? [];
  const url = new Url();
  url.protocol = protocol?.toLowerCase() ?? null;
  url.slashes = slashes ? true : null;
  url.auth = auth ? querystring.unescape(auth) : null;
  url.host = hostname?.toLowerCase().concat(port ? `:${port}` : '') ?? null;
  url.port = port || null;
  url.hostname = hostname?.toLowerCase().replace(/[[\]]/g, '') ?? null;
  url.hash = hash ?? null;
  url.search = search ?? null;
  url.query = parsesQuery ? querystring.parse(search?.slice(1)) : (search?.slice(1) ?? null);
  url.pathname = pathname || (/^(http|ws|ftp)s?:/i.test(protocol ?? '') ? '/' : null);
  url.path = (url.pathname ?? '') + (search ?? '') || null;
  url.href = format(url);
  return url;
}

const withPrefix = (prefix: string, text?: string | null): string =>
  !text || text.startsWith(prefix) ? (text ?? '') : prefix + text;

function format(url: Partial<Url> | URL | string): string {
  if (typeof url === 'string') return format(parse(url));
  if (url instanceof URL) return url.href;
  const host = url.host ?? (url.hostname ?? '') + (url.port ? `:${url.port}` : '');
  return [
    url.protocol?.replace(/:?$/, ':'),
    url.slashes || (host && url.protocol) ? '//' : '',
    url.auth && `${encodeURIComponent(url.auth).replace('%3A', ':')}@`,
    host,
    withPrefix(host && '/', url.pathname),
    withPrefix('?', url.search ?? querystring.stringify(url.query)),
    withPrefix('#', url.hash),
  ].join('');
}

function resolve(from: string, to: string): string {
  const { href } = new URL(to, new URL(from, 'relative:/'));
  return href.replace(
    from.startsWith('/') || to.startsWith('/') ? /^relative:/ : /^relative:\//,
    '',
  );
}

export const url = {
  ...missingFunctions('url.', 'domainToASCII domainToUnicode urlToHttpOptions'),
  URL,
  URLSearchParams,
  Url,
  parse,
  format,
  resolve,
  fileURLToPath,
  pathToFileURL,
};
