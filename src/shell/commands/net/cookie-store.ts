/** An HTTP client's cookies, by host and path (RFC 6265). curl and the laptop's browser use it. */
import type { HttpResponse } from '../../../host/net/http.ts';
import { parseTime, twoDigits } from '../../../kernel/calendar.ts';
import type { Site } from '../../../kernel/index.ts';
import type { WebAddress } from '../../../lib/web/url.ts';

interface Cookie {
  /** A leading dot includes the subdomains. */
  readonly domain: string;
  readonly path: string;
  readonly isSecure: boolean;
  readonly isHttpOnly: boolean;
  /** Seconds since 1970, or 0 for a session cookie. */
  readonly expires: number;
  readonly name: string;
  readonly value: string;
}

export class CookieStore {
  protected cookies: Cookie[] = [];
  private readonly site: Pick<Site, 'clock'>;

  constructor(site: Pick<Site, 'clock'>) {
    this.site = site;
  }

  /** Returns a request's headers with the cookies that belong to it. */
  addTo(headers: Readonly<Record<string, string>>, address: WebAddress): Record<string, string> {
    const host = hostOf(headers, address);
    const pairs = this.cookies
      .filter(
        ({ domain, path, isSecure, expires }) =>
          (expires === 0 || expires > this.now) &&
          matchesDomain(host, domain) &&
          `${address.path.split('?')[0]}/`.startsWith(path.replace(/\/?$/, '/')) &&
          (!isSecure || address.scheme === 'https'),
      )
      .map(({ name, value }) => `${name}=${value}`);
    const cookie = [...pairs, headers['cookie']].filter(Boolean).join('; ');
    return pairs.length === 0 ? headers : { ...headers, cookie };
  }

  /** Stores the cookies of the response to a request with these headers. */
  takeFrom(
    response: HttpResponse,
    headers: Readonly<Record<string, string>>,
    address: WebAddress,
  ): void {
    const host = hostOf(headers, address);
    for (const [key, text] of Object.entries(response.headers)) {
      if (key.toLowerCase() !== 'set-cookie') continue;
      const [[name = '', value = ''] = [], ...rest] = text
        .split(/; */)
        .map((one) => one.split(/=(.*)/));
      const attributes = new Map(rest.map(([one = '', given = '']) => [one.toLowerCase(), given]));
      const [maxAge, date] = [attributes.get('max-age'), attributes.get('expires')];
      const domain = attributes.get('domain')?.replace(/^\.?/, '.') ?? host;
      const isSecure = attributes.has('secure');
      if (!matchesDomain(host, domain) || (isSecure && address.scheme !== 'https')) continue;
      this.add({
        domain,
        path: attributes.get('path') ?? address.path.replace(/[^/]*(\?.*)?$/, ''),
        isSecure,
        isHttpOnly: attributes.has('httponly'),
        expires: maxAge === undefined ? secondsOf(date) : this.now + Number(maxAge),
        name,
        value,
      });
    }
  }

  /** Drops the cookies that have no expiry time. */
  endSession(): void {
    this.cookies = this.cookies.filter(({ expires }) => expires !== 0);
  }

  private get now(): number {
    return Math.floor(this.site.clock / 1000);
  }

  protected add(cookie: Cookie): void {
    this.cookies = this.cookies.filter(
      ({ domain, path, name }) =>
        domain !== cookie.domain || path !== cookie.path || name !== cookie.name,
    );
    if (cookie.expires === 0 || cookie.expires > this.now) this.cookies.push(cookie);
  }
}

/** Cookies belong to the name in a custom Host header, if there is one. */
const hostOf = (headers: Readonly<Record<string, string>>, address: WebAddress): string =>
  headers['host']?.split(':')[0] ?? address.host;

const matchesDomain = (host: string, domain: string): boolean =>
  domain.startsWith('.') ? `.${host}`.endsWith(domain) : host === domain;

/** Parses a date such as `Wed, 07-Jan-26 08:00:00 GMT`. Returns 0 if there is none. */
function secondsOf(date = ''): number {
  const [, day = '', name = '', year, time] = /(\d\d)[ -](\w{3})[ -](\d+) (\S+)/.exec(date) ?? [];
  const month = twoDigits('JanFebMarAprMayJunJulAugSepOctNovDec'.indexOf(name) / 3 + 1);
  const ms = parseTime(`${year?.padStart(4, '20')}-${month}-${day}T${time}Z`);
  return ms === undefined ? 0 : Math.max(1, ms / 1000);
}
