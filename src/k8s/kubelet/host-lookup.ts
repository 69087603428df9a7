/**
 * Resolves the `host` of a probe or hook. The kubelet uses the node's /etc/hosts and name servers,
 * so the names of Services are unknown to it. The errors are those of Go's resolver.
 */
import { isIp } from '../../host/net/address.ts';
import { type DnsAnswer, isDnsAnswer } from '../../host/net/dns.ts';
import { addressInHosts, resolverConfig, searchCandidates } from '../../host/net/resolver.ts';
import type { Coroutine } from '../../kernel/index.ts';
import type { NodeContext } from './context.ts';
import { waitFor } from './task.ts';

/** Returns the address to connect to, or an error. */
export function* lookUpHost(
  kubelet: NodeContext,
  host: string,
  timeoutMs: number,
): Coroutine<string | { readonly error: string }> {
  if (isIp(host)) return host === '0.0.0.0' ? '127.0.0.1' : host;
  const known = addressInHosts(kubelet.process, host.toLowerCase());
  if (known !== undefined) return known;
  const config = resolverConfig(kubelet.process);
  const [server = ''] = config.servers;
  let problem = 'no such host';
  for (const name of searchCandidates(host, config)) {
    const answer = yield* query(kubelet, server, name, timeoutMs);
    if (answer === undefined) return { error: `dial tcp: lookup ${host}: i/o timeout` };
    const address = answer.records.find(({ type }) => type === 'A');
    if (address !== undefined) return address.data;
    if (answer.code !== 'NXDOMAIN' && answer.code !== 'NOERROR') problem = 'server misbehaving';
  }
  return { error: `dial tcp: lookup ${host} on ${server}:53: ${problem}` };
}

function query(
  { process, timers }: NodeContext,
  server: string,
  name: string,
  timeoutMs: number,
): Coroutine<DnsAnswer | undefined> {
  return waitFor<DnsAnswer | undefined>((done) => {
    const finish = (answer?: DnsAnswer) => {
      timers.cancel(timer);
      socket?.close();
      done(answer);
    };
    const timer = timers.after(timeoutMs, `lookup ${name}`, () => finish());
    const socket = process.net.openUdp(process, 0, ({ payload }) => {
      if (isDnsAnswer(payload)) finish(payload);
    });
    const id = process.site.randomFor('DNS query', name).below(65_536);
    const message = { type: 'dns-query', id, name, recordType: 'A' };
    socket?.send({ ip: server, port: 53 }, message, `DNS A? ${name}`);
  });
}
