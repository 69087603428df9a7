/** Parses and validates the URLs of etcd's members and clients. */
import type { CloseReason, Endpoint, Process } from '../../host/index.ts';
import { isIp } from '../../host/net/address.ts';
import { addressInHosts } from '../../host/net/resolver.ts';

/** Parses `https://10.0.0.1:2380`; the scheme is optional. */
export function parseEndpointUrl(url: string): { readonly host: string; readonly port: number } {
  const [, host = '', port = '2379'] = /^(?:\w+:\/\/)?\[?([^\]:/]+)\]?(?::(\d+))?/.exec(url) ?? [];
  return { host, port: Number(port) };
}

/** Returns an error if a member's URL is invalid (client/pkg/types/urls.go). */
export function urlProblem(url: string): string | undefined {
  if (/^https?:\/\/[^/]+:\d+$/.test(url)) return undefined;
  if (!/^https?:\/\//.test(url)) return `URL scheme must be http, https, unix, or unixs: ${url}`;
  if (/:\d+\//.test(url)) return `URL must not contain a path: ${url}`;
  return `URL address does not have the form "host:port": ${url}`;
}

/** Resolves a peer URL whose host is an IP address or a name in /etc/hosts. */
export function peerEndpoint(process: Process, url: string): Endpoint | undefined {
  const { host, port } = parseEndpointUrl(url);
  const ip = isIp(host) ? host : addressInHosts(process, host);
  return ip === undefined ? undefined : { ip, port };
}

/** Returns Go's error for a failed connection. An undefined reason means an unknown host. */
export function dialError(url: string, reason: CloseReason | undefined): string {
  const { host, port } = parseEndpointUrl(url);
  if (reason === undefined) return `dial tcp: lookup ${host}: no such host`;
  if (reason === 'closed' || reason === 'reset') return 'EOF';
  const why = {
    refused: 'connect: connection refused',
    unreachable: 'connect: no route to host',
    timeout: 'i/o timeout',
  };
  return `dial tcp ${host}:${port}: ${why[reason]}`;
}
