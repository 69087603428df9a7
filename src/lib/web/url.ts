import { resolveUrl } from './resolve-url.ts';

/** A parsed URL. As in curl and wget, the scheme is optional in the input. */
export interface WebAddress {
  readonly scheme: string;
  readonly host: string;
  readonly port: number;
  /** The path, including the query. */
  readonly path: string;
  /** The value of the Host header. It has the port only if that is not the scheme's default. */
  readonly authority: string;
}

const ports: Readonly<Record<string, number>> = { http: 80, https: 443 };

/** Parses a URL. Returns undefined if it is invalid. */
export function parseUrl(text: string): WebAddress | undefined {
  const parts = /^(?:([a-z][a-z0-9+.-]*):\/\/)?([^/?#:]+)(?::(\d+))?([/?][^#]*)?(?:#.*)?$/i.exec(
    text,
  );
  if (parts === null) return undefined;
  const [, scheme = 'http', host = '', port, path = '/'] = parts;
  const defaultPort = ports[scheme.toLowerCase()] ?? 0;
  const number = port === undefined ? defaultPort : Number(port);
  if (number > 65_535) return undefined;
  return {
    scheme: scheme.toLowerCase(),
    host,
    port: number,
    path: path.startsWith('/') ? path : `/${path}`,
    authority: number === defaultPort ? host : `${host}:${number}`,
  };
}

export const formatUrl = ({ scheme, authority, path }: WebAddress): string =>
  `${scheme}://${authority}${path}`;

/** Returns the address that a Location header names, which may be relative to the request's. */
export const redirectTarget = (from: WebAddress, location: string): WebAddress | undefined =>
  parseUrl(resolveUrl(location, formatUrl(from)));
