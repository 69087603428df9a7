/** Addresses and URLs. Follows apiserver pkg/cel/library/{ip,cidr,urls}.go. */
import type { Environment } from '@marcbachmann/cel-js';
import { isCelEqual } from './library-lists.ts';
import { Cidr, Ip, ipText, masked, readIp, width } from '../ip.ts';

class Url {
  readonly parts: Readonly<Record<'scheme' | 'host' | 'path' | 'query', string>>;
  constructor(parts: Url['parts']) {
    this.parts = parts;
  }
}

const must = <T>(value: T | undefined, message: string): T => {
  if (value === undefined) throw new Error(message);
  return value;
};

const parseIp = (text: string): Ip =>
  must(
    readIp(text),
    `IP Address '${text}' parse error during conversion from string: ParseAddr("${text}"): unable to parse IP`,
  );

function readCidr(text: string): Cidr | undefined {
  const [address = '', bits = '', ...rest] = text.split('/');
  const ip = readIp(address);
  if (ip === undefined || rest.length > 0 || !/^\d{1,3}$/.test(bits)) return undefined;
  const prefix = Number(bits);
  return prefix <= width(ip) ? new Cidr(ip, prefix) : undefined;
}

const parseCidr = (text: string): Cidr =>
  must(
    readCidr(text),
    `network address parse error during conversion from string: netip.ParsePrefix("${text}"): no '/'`,
  );

const isWithin = (outer: Cidr, ip: Ip): boolean => {
  const shift = BigInt(width(outer.ip) - outer.prefix);
  return ip.family === outer.ip.family && ip.bits >> shift === outer.ip.bits >> shift;
};

const inRange = (ip: Ip, v4: string, v6: string): boolean =>
  isWithin(parseCidr(ip.family === 4 ? v4 : v6), ip);

const isUnspecified = ({ bits }: Ip): boolean => bits === 0n;
const isLoopback = (ip: Ip): boolean => inRange(ip, '127.0.0.0/8', '::1/128');
const isLinkLocal = (ip: Ip): boolean => inRange(ip, '169.254.0.0/16', 'fe80::/10');
const isMulticast = (ip: Ip): boolean => inRange(ip, '224.0.0.0/4', 'ff00::/8');
const isGlobal = (ip: Ip): boolean =>
  !isUnspecified(ip) &&
  !isLoopback(ip) &&
  !isLinkLocal(ip) &&
  !isMulticast(ip) &&
  !(ip.family === 4 && ip.bits === 0xffffffffn);

type Define = (signature: string, handler: (...values: never[]) => unknown) => unknown;

export function registerNetwork(environment: Environment): void {
  environment.registerType('net.IP', Ip);
  environment.registerType('net.CIDR', Cidr);
  environment.registerType('kubernetes.URL', Url);
  for (const type of ['net.IP', 'net.CIDR', 'kubernetes.URL'])
    environment.registerOperator(`${type} == ${type}`, isCelEqual);
  const define: Define = (signature, handler) =>
    environment.registerFunction(signature, handler as (...values: unknown[]) => unknown);
  registerIps(define);
  registerCidrs(define);
  registerUrls(define);
}

function registerIps(define: Define): void {
  define('ip(string): net.IP', parseIp);
  define('isIP(string): bool', (text: string) => readIp(text) !== undefined);
  define('net.IP.family(): int', ({ family }: Ip) => BigInt(family));
  define('net.IP.isUnspecified(): bool', isUnspecified);
  define('net.IP.isLoopback(): bool', isLoopback);
  define('net.IP.isLinkLocalUnicast(): bool', isLinkLocal);
  define('net.IP.isLinkLocalMulticast(): bool', (ip: Ip) =>
    inRange(ip, '224.0.0.0/24', 'ff02::/16'),
  );
  define('net.IP.isGlobalUnicast(): bool', isGlobal);
  define('string(net.IP): string', ipText);
}

function registerCidrs(define: Define): void {
  define('cidr(string): net.CIDR', parseCidr);
  define('isCIDR(string): bool', (text: string) => readCidr(text) !== undefined);
  define('net.CIDR.containsIP(string): bool', (cidr: Cidr, text: string) =>
    isWithin(cidr, parseIp(text)),
  );
  define('net.CIDR.containsIP(net.IP): bool', isWithin);
  define('net.CIDR.containsCIDR(string): bool', (cidr: Cidr, text: string) => {
    const inner = parseCidr(text);
    return inner.prefix >= cidr.prefix && isWithin(cidr, inner.ip);
  });
  define(
    'net.CIDR.containsCIDR(net.CIDR): bool',
    (cidr: Cidr, inner: Cidr) => inner.prefix >= cidr.prefix && isWithin(cidr, inner.ip),
  );
  define('net.CIDR.ip(): net.IP', ({ ip }: Cidr) => ip);
  define('net.CIDR.prefixLength(): int', ({ prefix }: Cidr) => BigInt(prefix));
  define('net.CIDR.masked(): net.CIDR', masked);
  define('string(net.CIDR): string', ({ ip, prefix }: Cidr) => `${ipText(ip)}/${prefix}`);
}

function readUrl(text: string): Url | undefined {
  const match =
    /^(?:([a-zA-Z][a-zA-Z0-9+.-]*):(?:\/\/([^/?#]*))?|(?=\/))([^?#]*)(?:\?([^#]*))?(?:#.*)?$/.exec(
      text,
    );
  if (match === null || /[\s\x00-\x1f]/.test(text)) return undefined;
  const [, scheme = '', authority = '', path = '', query = ''] = match;
  return new Url({ scheme, host: authority.replace(/^.*@/, ''), path, query });
}

function queryOf(text: string): Record<string, string[]> {
  const found: Record<string, string[]> = {};
  for (const pair of text.split('&').filter(Boolean)) {
    const [name = '', value = ''] = pair.split('=').map((part) => decodeURIComponent(part));
    (found[name] ??= []).push(value);
  }
  return found;
}

function registerUrls(define: Define): void {
  define('url(string): kubernetes.URL', (text: string) =>
    must(
      readUrl(text),
      `URL parse error during conversion from string: parse "${text}": invalid URI for request`,
    ),
  );
  define('isURL(string): bool', (text: string) => readUrl(text) !== undefined);
  define('kubernetes.URL.getScheme(): string', ({ parts }: Url) => parts.scheme);
  define('kubernetes.URL.getHost(): string', ({ parts }: Url) => parts.host);
  define('kubernetes.URL.getHostname(): string', ({ parts }: Url) =>
    parts.host.replace(/:\d*$/, '').replace(/^\[(.*)\]$/, '$1'),
  );
  define(
    'kubernetes.URL.getPort(): string',
    ({ parts }: Url) => /:(\d+)$/.exec(parts.host)?.[1] ?? '',
  );
  define('kubernetes.URL.getEscapedPath(): string', ({ parts }: Url) => parts.path);
  define('kubernetes.URL.getQuery(): map<string, list<string>>', ({ parts }: Url) =>
    queryOf(parts.query),
  );
}
