/** Parses the URL of a fetch. */

export interface FetchUrl {
  readonly href: string;
  readonly protocol: string;
  /** The name, with the port unless that is the default. */
  readonly host: string;
  readonly hostname: string;
  readonly port: number;
  readonly path: string;
}

/** Matches a URL that needs no normalizing, and so not the class `URL`, which is slow. */
const plainUrl =
  /^(https?:)\/\/([a-z][a-z\d.-]*|\d+\.\d+\.\d+\.\d+)(?::([1-9]\d*))?((?:\/(?!\.)[\w.:-]*)*)(\?[\w%&=+,./:-]+)?$/;

function splitUrl(text: string, base: string | undefined): (string | undefined)[] {
  const parts = plainUrl.exec(text);
  if (parts && Number(parts[3] ?? 0) < 65_536) return parts.slice(1);
  let url: URL;
  try {
    url = new URL(text, base);
  } catch (cause) {
    throw new TypeError(`Failed to parse URL from ${text}`, { cause });
  }
  if (url.username || url.password)
    throw new TypeError(
      `Request cannot be constructed from a URL that includes credentials: ${text}`,
    );
  return [url.protocol, url.hostname, url.port, url.pathname, url.search];
}

export function parseFetchUrl(text: string, base?: string): FetchUrl {
  const [protocol = '', hostname = '', written, pathname, search = ''] = splitUrl(text, base);
  const defaultPort = protocol === 'https:' ? 443 : 80;
  const port = Number(written || defaultPort);
  const host = port === defaultPort ? hostname : `${hostname}:${port}`;
  const path = (pathname || '/') + search;
  return {
    href: host ? `${protocol}//${host}${path}` : text,
    protocol,
    host,
    hostname,
    port,
    path,
  };
}
