/**
 * Orders the servers of an `upstream` block for a request: src/http/ngx_http_upstream_round_robin.c.
 *
 * Simplified (Container images): nginx does not remember that an upstream server has failed. It tries the
 * server again at its next turn.
 */
import { fnv1a } from '../../kernel/fnv.ts';
import type { Upstream, UpstreamServer } from './configuration.ts';
import { type NginxRequest, expandNginxVariables } from './request.ts';

/** Returns the servers to try: the chosen one, the others in turn, then the backup servers. */
export function orderServers(context: NginxRequest, upstream: Upstream): UpstreamServer[] {
  const active = upstream.servers.filter(({ isBackup }) => isBackup !== true);
  const { hashKey, hashesNetwork } = upstream;
  const key = hashesNetwork
    ? context.clientIp.replace(/\d+$/, '')
    : hashKey && expandNginxVariables(context, hashKey);
  const first = key === undefined ? nextByWeight(context, active) : fnv1a(key) % active.length;
  return [...rotate(active, first), ...upstream.servers.filter(({ isBackup }) => isBackup)];
}

/** Returns the items, starting at an index and wrapping around. */
export const rotate = <T>(items: readonly T[], first: number): T[] => [
  ...items.slice(first),
  ...items.slice(0, first),
];

/** Smooth weighted round robin: each server gains its weight, and the chosen one pays the total. */
function nextByWeight({ runtime: { credits } }: NginxRequest, servers: UpstreamServer[]): number {
  const gained = servers.map((server) => (credits.get(server) ?? 0) + (server.weight ?? 1));
  const best = gained.indexOf(Math.max(...gained));
  const total = servers.reduce((sum, { weight = 1 }) => sum + weight, 0);
  servers.forEach((server, i) => credits.set(server, (gained[i] ?? 0) - (i === best ? total : 0)));
  return best;
}
