/** Opens a listening socket with the kernel's checks of the address and the port. See bind(2). */
import { isCapable } from '../permissions/identity.ts';
import { isIp } from './address.ts';
import { readParameter } from './parameters.ts';
import { addressInHosts } from './resolver.ts';
import type { Process } from '../processes/process.ts';
import type { Connection, ConnectionHandler, Endpoint, Listener } from './socket.ts';

export type BindError = 'EADDRINUSE' | 'EADDRNOTAVAIL' | 'EACCES';

export const anyAddress = '0.0.0.0';

/**
 * Returns the address to listen on for a host as a user writes it, or undefined for an unknown name.
 *
 * Simplified (Pod network): A server that listens on `::` accepts IPv4 connections, and nothing can
 * connect to `::1`. The name of a listening address is looked up only in /etc/hosts.
 */
export function listenAddress(process: Process, host: string): string | undefined {
  const bare = host.replace(/^\[(.*)\]$/, '$1');
  if (['', '*', '0', '::'].includes(bare)) return anyAddress;
  if (bare === 'localhost') return '127.0.0.1';
  return isIp(bare) || bare.includes(':') ? bare : addressInHosts(process, bare);
}

/** Splits `host:port`. The host is empty if there is no colon. */
export function splitHostPort(text: string): [host: string, port: string] {
  const at = text.lastIndexOf(':');
  return [text.slice(0, Math.max(at, 0)), text.slice(at + 1)];
}

/** Listens on an address until the process exits. */
export function bindTcp(
  process: Process,
  local: Endpoint,
  accept: (connection: Connection) => ConnectionHandler,
): Listener | BindError {
  return (
    bindRefusal(process, local) ??
    process.net.listen(process, local.port, accept, { ip: local.ip }) ??
    'EADDRINUSE'
  );
}

/** Returns the error if the namespace lacks the address, or the process may not use the port. */
function bindRefusal(process: Process, { ip, port }: Endpoint): BindError | undefined {
  if (ip !== anyAddress && ip !== '::1' && !process.net.isLocal(ip)) return 'EADDRNOTAVAIL';
  const { identity, program } = process;
  const hasFileCapability = program.fileCapabilities?.includes('NET_BIND_SERVICE') === true;
  const user = hasFileCapability ? { ...identity, uid: 0 } : identity;
  if (port === 0 || isCapable(user, 'NET_BIND_SERVICE')) return undefined;
  return port < firstUnprivilegedPort(process) ? 'EACCES' : undefined;
}

const firstUnprivilegedPort = (process: Process): number =>
  Number(readParameter(process, 'net.ipv4.ip_unprivileged_port_start') ?? 1024);
