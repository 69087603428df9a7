/** The calls for the module `dns`. */
import type { Process } from '../../../../host/index.ts';
import type { DnsRecord, RecordType } from '../../../../host/net/dns.ts';
import { queryServer, resolveAll, resolverConfig } from '../../../../host/net/resolver.ts';
import type { Coroutine } from '../../../../kernel/index.ts';
import { HostCallError, type HostCalls, type NodeHost } from '../host.ts';
import { hostArgument } from './arguments.ts';
import { maxSockets, stepsPerConnection } from './limits.ts';
import type { NetworkFailure } from './protocol.ts';

const recordTypes: readonly RecordType[] = ['A', 'AAAA', 'CNAME', 'NS', 'PTR', 'SRV', 'TXT'];

/** Resolves a name as getaddrinfo does, with /etc/hosts and the search list. */
export function* lookUp(process: Process, hostname: string): Coroutine<string[] | NetworkFailure> {
  const startedAt = process.site.now;
  const addresses = yield* resolveAll(process, hostname.toLowerCase());
  if (addresses.length > 0) return addresses;
  const hasTimedOut = Math.ceil(process.site.now - startedAt) >= resolverConfig(process).timeoutMs;
  const [code, errno] = hasTimedOut ? ['EAI_AGAIN', -3001] : ['ENOTFOUND', -3008];
  return {
    message: `getaddrinfo ${code} ${hostname}`,
    errno,
    code,
    syscall: 'getaddrinfo',
    hostname,
  };
}

/** Asks the name servers for exactly this name. */
function* query(
  process: Process,
  hostname: string,
  type: RecordType,
): Coroutine<DnsRecord[] | NetworkFailure> {
  const { servers, timeoutMs } = resolverConfig(process);
  const name = hostname.toLowerCase().replace(/\.$/, '');
  const syscall = `query${type[0]}${type.slice(1).toLowerCase()}`;
  const failure = (code: string): NetworkFailure => ({
    message: `${syscall} ${code} ${hostname}`,
    code,
    syscall,
    hostname,
  });
  for (const server of servers) {
    const answer = yield* queryServer(process, server, name, type, timeoutMs);
    if (answer === undefined) continue;
    if (answer.code !== 'NOERROR')
      return failure(answer.code === 'NXDOMAIN' ? 'ENOTFOUND' : `E${answer.code}`);
    const records = answer.records.filter((record) => record.type === type);
    return records.length > 0 ? records : failure('ENODATA');
  }
  return failure('ETIMEOUT');
}

export function dnsCalls(host: NodeHost): HostCalls {
  const { process } = host;
  let started = 0;
  let ended = 0;

  function* answer(id: number, task: Coroutine<unknown>): Coroutine {
    host.emit('dnsAnswer', id, yield* task);
    ended += 1;
  }

  return {
    nameServers: () => resolverConfig(process).servers,
    /** Without a record type, it looks up an address. */
    queryDns(name, wanted) {
      const hostname = hostArgument(name);
      const type = recordTypes.find((one) => one === wanted);
      if (started - ended >= maxSockets)
        throw new HostCallError('EMFILE', `getaddrinfo EMFILE ${hostname}`);
      host.spend(stepsPerConnection / 2);
      started += 1;
      host.start(
        answer(started, type ? query(process, hostname, type) : lookUp(process, hostname)),
      );
      return started;
    },
  };
}
