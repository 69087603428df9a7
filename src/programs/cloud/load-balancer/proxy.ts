/**
 * One load balancer: it owns an address, and passes each connection to a node port.
 *
 * Simplified (Services): The load balancers of the world `cloud` are TCP proxies on the provider's
 * machine, so a Pod never sees the client's address. They get their address at once, and take the
 * nodes' health from the API server instead of probing them.
 */
import type { Service } from '../../../api/types.gen.ts';
import type { Connection, ConnectionHandler, Listener, Process } from '../../../host/index.ts';
import { ipNumber, isInCidr } from '../../../host/net/address.ts';
import { stackOf } from '../../../host/net/index.ts';
import { relay } from '../../../host/net/relay.ts';

/** After this time without an answer from a node, the next one is tried. */
const connectTimeoutMs = 2_000;

export class LoadBalancerProxy {
  readonly ip: string;
  private readonly process: Process;
  private readonly listeners = new Map<number, Listener | undefined>();
  private spec: Service['spec'] = {};
  private backends: readonly string[] = [];
  private connections = 0;

  constructor(process: Process, ip: string) {
    this.process = process;
    this.ip = ip;
    stackOf(process).host.addAddress('lo', ip, 32);
  }

  update({ spec }: Service, backends: readonly string[]): void {
    this.spec = spec;
    this.backends = backends;
    // Without a backend, a client is refused.
    const ports = backends.length === 0 ? [] : (spec.ports ?? []).map(({ port }) => port);
    this.listenOn(ports);
  }

  close(): void {
    this.listenOn([]);
    stackOf(this.process).host.removeAddress('lo', this.ip);
  }

  private listenOn(ports: readonly number[]): void {
    const { process, listeners, ip } = this;
    for (const [port, listener] of listeners) {
      if (ports.includes(port)) continue;
      listener?.close();
      listeners.delete(port);
    }
    for (const port of ports.filter((one) => !listeners.get(one)))
      listeners.set(
        port,
        process.net.listen(process, port, (client) => this.accept(client, port), { ip }),
      );
  }

  private accept(client: Connection, port: number): ConnectionHandler {
    const { backends } = this;
    const { ports, sessionAffinity, loadBalancerSourceRanges: ranges = [] } = this.spec;
    const { ip: from } = client.remote;
    const isAllowed = ranges.length === 0 || ranges.some((range) => isInCidr(from, range.trim()));
    const nodePort = ports?.find((one) => one.port === port)?.nodePort ?? 0;
    const first = sessionAffinity === 'ClientIP' ? (ipNumber(from) ?? 0) : this.connections++;
    const targets = backends.map((_, i) => ({
      ip: backends[(first + i) % backends.length] as string,
      port: nodePort,
    }));
    return relay(this.process, client, isAllowed ? targets : [], connectTimeoutMs);
  }
}
