/** The name server inside each container of a user-defined network. */
import type { Process } from '../../../host/index.ts';
import { type DnsAnswer, isDnsAnswer, isDnsQuery } from '../../../host/net/dns.ts';
import { resolverConfig } from '../../../host/net/resolver.ts';
import type { Endpoint, NetNamespace } from '../../../host/net/socket.ts';

export const nameServerAddress = '127.0.0.11';
/** The router, which answers if the machine names only a local name server. */
const fallbackServer = '192.168.56.1';

/** Returns the machine's name servers that a container can reach. */
export function upstreamServers(process: Process): readonly string[] {
  const servers = resolverConfig(process).servers.filter((ip) => !ip.startsWith('127.'));
  return servers.length > 0 ? servers : [fallbackServer];
}

/**
 * Answers the names of containers, and passes other queries on to the machine's name server.
 * @param owner a process of the machine that lives as long as the container.
 */
export function serveNames(
  owner: Process,
  net: NetNamespace,
  lookUp: (name: string) => readonly string[],
  isInternal: boolean,
): void {
  const clients = new Map<number, Endpoint>();
  const upstream = owner.net.openUdp(owner, 0, ({ payload }) => {
    if (!isDnsAnswer(payload)) return;
    const client = clients.get(payload.id);
    clients.delete(payload.id);
    if (client !== undefined) socket?.send(client, payload, `DNS ${payload.code}`);
  });
  const socket = net.openUdp(owner, 53, ({ from, payload }) => {
    if (!isDnsQuery(payload)) return;
    const { id, name, recordType } = payload;
    const addresses = lookUp(name.toLowerCase().replace(/\.$/, ''));
    if (addresses.length === 0 && !isInternal) {
      clients.set(id, from);
      const server = { ip: upstreamServers(owner)[0] ?? fallbackServer, port: 53 };
      return upstream?.send(server, payload, `DNS ${recordType}? ${name}`);
    }
    const answer: DnsAnswer = {
      type: 'dns-answer',
      id,
      name,
      recordType,
      code: addresses.length === 0 ? 'SERVFAIL' : 'NOERROR',
      isAuthoritative: false,
      records:
        recordType === 'A' ? addresses.map((data) => ({ name, type: 'A', ttl: 600, data })) : [],
    };
    socket?.send(from, answer, `DNS ${answer.code}`);
  });
}
