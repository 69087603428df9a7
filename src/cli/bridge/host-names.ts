/** The host names and addresses of a served world. */
import { networkInterfaces, hostname } from 'node:os';
import { isIP } from 'node:net';
import type { IncomingMessage } from 'node:http';

/** Returns whether the address stands for all of this computer's. */
export const isWildcard = (host: string): boolean => host === '0.0.0.0' || host === '::';

/** Returns whether only local programs can reach the address. */
export const isLoopback = (host: string): boolean =>
  host === 'localhost' || host === '::1' || /^127(\.\d{1,3}){3}$/.test(host);

/** Returns the host for a URL. For a wildcard, that is the first external address. */
export function hostInUrl(host: string): string {
  const shown = isWildcard(host) ? (addresses()[0] ?? '127.0.0.1') : host;
  return isIP(shown) === 6 ? `[${shown}]` : shown;
}

/** Returns every host under which others can reach the address, for URLs. */
export const hostsInUrl = (host: string): readonly string[] =>
  isWildcard(host) && addresses().length > 0 ? addresses() : [hostInUrl(host)];

/** Returns the names and addresses for the server's certificate: kubeadm's and this machine's. */
export function certificateNames(host: string): readonly string[] {
  const here = isWildcard(host) ? [hostname(), ...addresses()] : [host];
  const service = ['kubernetes', 'kubernetes.default', 'kubernetes.default.svc'];
  const inside = [...service, 'kubernetes.default.svc.cluster.local', '10.96.0.1'];
  return [...new Set(['localhost', '127.0.0.1', '::1', ...inside, ...here])];
}

const addresses = (): readonly string[] =>
  Object.values(networkInterfaces())
    .flatMap((each) => each ?? [])
    .filter(({ internal, family }) => !internal && family === 'IPv4')
    .map(({ address }) => address);

/** Returns whether the Host header is an IP address, `localhost`, or the bound host. */
export function isOwnHost({ headers }: IncomingMessage, bound: string): boolean {
  const name = (headers.host ?? '').replace(/:\d+$/, '').replace(/^\[(.*)\]$/, '$1');
  return isIP(name) !== 0 || name === 'localhost' || name.toLowerCase() === bound.toLowerCase();
}
