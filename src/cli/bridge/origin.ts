/** Checks the Host header, as a defence against DNS rebinding. */
import type { IncomingMessage } from 'node:http';
import { isIP } from 'node:net';

/** Returns whether the Host header is an IP address, `localhost`, or the bound host. */
export function isOwnHost({ headers }: IncomingMessage, bound: string): boolean {
  const name = (headers.host ?? '').replace(/:\d+$/, '').replace(/^\[(.*)\]$/, '$1');
  return isIP(name) !== 0 || name === 'localhost' || name === bound;
}
