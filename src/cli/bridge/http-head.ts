/**
 * Sanitizes headers, status codes and URLs for Node. User input reaches headers through warnings,
 * redirects and proxied servers, and Node throws on values that Go would send.
 */

/** Matches a valid header name: RFC 9110, 5.6.2. */
const token = /^[!#$%&'*+.^`|~\w-]+$/;

/** Hop-by-hop headers of the connection to a proxied server. */
const hopByHop = /^(trailer|transfer-encoding)$/i;

/**
 * Encodes header values as UTF-8, one character per byte, like Go's net/http. Removes control
 * characters, which could inject a header line.
 */
export function encodeHeaders(headers: Readonly<Record<string, string>>): Record<string, string> {
  const written: Record<string, string> = {};
  for (const [name, value] of Object.entries(headers)) {
    if (!token.test(name) || hopByHop.test(name)) continue;
    // oxlint-disable-next-line no-control-regex -- they are what must not come in
    const line = value.replaceAll(/[\r\n]+/g, ' ').replaceAll(/[\0-\b\v-\x1f\x7f]/g, '');
    written[name] = Buffer.from(line, 'utf8').toString('latin1');
  }
  return written;
}

/** Decodes a header value as UTF-8. Node returns one character per byte. */
export function decodeHeader(value: string): string {
  const text = Buffer.from(value, 'latin1').toString('utf8');
  // Older clients send Latin-1.
  return text.includes('\ufffd') ? value : text;
}

/** Returns a valid HTTP status, or 502. A proxied server may send any number. */
export const validStatus = (status: number): number =>
  Number.isInteger(status) && status >= 100 && status <= 999 ? status : 502;

/**
 * Parses a request target: a path with any number of leading slashes, or an absolute URL (RFC 9112,
 * 3.2.2). Returns undefined if it is invalid.
 */
export function parseRequestTarget(url = '/'): URL | undefined {
  const whole = url.startsWith('/') ? `http://localhost${url.replace(/^\/+/, '/')}` : url;
  return URL.canParse(whole) ? new URL(whole) : undefined;
}

/** Returns a request target's path and query, even if it is an absolute URL. */
export const pathOf = (url = '/'): string =>
  url.replace(/^https?:\/\/[^/?]*(?=(.?))/i, (_, next) => (next === '/' ? '' : '/'));
