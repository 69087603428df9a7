/**
 * Published ports. A DNAT rule forwards the packets of other machines. A proxy process holds the
 * port, and forwards the connections from localhost and from the container's own network.
 */
import { type Endpoint, type Machine, type Process } from '../../../host/index.ts';
import { anyAddress } from '../../../host/net/bind.ts';
import { relay } from '../../../host/net/relay.ts';
import { jump, type IptablesRule } from '../../../host/net/rule.ts';
import { stackOf } from '../../../host/net/stack.ts';
import type { Flavor } from './errors.ts';
import type { PortBinding } from './spec.ts';
import { spawnIdle } from './idle-process.ts';

/** The container to which ports lead. */
export interface PortTarget {
  readonly machine: Machine;
  readonly flavor: Flavor;
  readonly ip: string;
  readonly subnet: string;
}

/** Relays a port of the machine to an address until the proxy ends. Returns false if the port is in use. */
export function relayPort(proxy: Process, binding: PortBinding, ip: string): boolean {
  const { hostIp, hostPort, containerPort, protocol } = binding;
  const to = { ip, port: containerPort };
  const socket =
    protocol === 'tcp'
      ? proxy.net.listen(proxy, hostPort, (client) => relay(proxy, client, [to]), { ip: hostIp })
      : relayDatagrams(proxy, binding, to);
  return socket !== undefined;
}

/**
 * Publishes a port until the returned process ends. Returns undefined if another program listens on
 * the port.
 */
export function publishPort(target: PortTarget, binding: PortBinding): Process | undefined {
  const { machine, flavor, ip, subnet } = target;
  const { hostIp, hostPort, containerPort, protocol } = binding;
  const name = flavor === 'docker' ? 'docker-proxy' : 'rootlessport';
  const options = `-proto ${protocol} -host-ip ${hostIp} -host-port ${hostPort} -container-ip ${ip} -container-port ${containerPort}`;
  const proxy = spawnIdle(machine, name, flavor === 'docker' ? options.split(' ') : []);
  if (!relayPort(proxy, binding, ip)) return void proxy.end(1);
  if (hostIp.startsWith('127.')) return proxy;
  const { tables } = stackOf({ machine }).filter;
  const chain = flavor === 'docker' ? 'DOCKER' : 'NETAVARK-HOSTPORT-DNAT';
  const rule: IptablesRule = {
    ...(hostIp !== anyAddress && { destination: `${hostIp}/32` }),
    notSource: subnet,
    protocol,
    destinationPort: hostPort,
    target: { type: 'DNAT', to: `${ip}:${containerPort}` },
  };
  tables.ensureRule('nat', chain, rule, 'last');
  const entry = { isToLocal: true, target: jump(chain) };
  tables.ensureRule('nat', 'PREROUTING', entry, 'last');
  tables.ensureRule('nat', 'OUTPUT', { notDestination: '127.0.0.0/8', ...entry }, 'last');
  proxy.onExit(() => tables.removeRules('nat', chain, (other) => other === rule));
  return proxy;
}

/** Passes datagrams on to a container, from one socket for each sender. */
function relayDatagrams(proxy: Process, { hostIp, hostPort }: PortBinding, to: Endpoint) {
  const senders = new Map<string, ReturnType<Process['net']['openUdp']>>();
  const socket = proxy.net.openUdp(proxy, hostPort, ({ from, payload }) => {
    if (hostIp.startsWith('127.') && !from.ip.startsWith('127.')) return;
    const key = `${from.ip}:${from.port}`;
    const own =
      senders.get(key) ?? proxy.net.openUdp(proxy, 0, (reply) => socket?.send(from, reply.payload));
    senders.set(key, own);
    own?.send(to, payload);
  });
  return socket;
}
