/** Reads the network settings of a machine or of one of its Pods, in the machine's thread. */
import type { Machine } from '../../../host/index.ts';
import { readHosts } from '../../../host/net/hosts-file.ts';
import { stackOf } from '../../../host/net/index.ts';
import { type ResolverConfig, resolverConfig } from '../../../host/net/resolver.ts';
import { runtimeOf } from '../../../host/runtime/index.ts';
import { desktopProxy } from '../../../programs/docker-desktop/addresses.ts';

export interface NetworkSettings {
  readonly hosts: ReturnType<typeof readHosts>;
  readonly resolver: ResolverConfig;
  /** The machine's listening sockets. `since` is when their process started. */
  readonly sockets: readonly {
    readonly ip: string;
    readonly port: number;
    readonly isPortForward: boolean;
    readonly program: string;
    /** The `NAMESPACE/NAME` of the Service to which Docker Desktop relays it. */
    readonly service: string | undefined;
    readonly since: number;
  }[];
  /** The ports that NAT rules forward, such as a container's published port. */
  readonly natPorts: readonly number[];
  /** The address blocks that have a route, except the machine's own network and the default route. */
  readonly routes: readonly string[];
  /** The `NAMESPACE/NAME` of each Service that kube-proxy's rules forward. */
  readonly services: readonly string[];
}

/** Returns undefined if the machine is off, or if the Pod with this uid has no running container. */
export function readNetwork(
  machine: Machine,
  uid: string | undefined,
): NetworkSettings | undefined {
  const owner =
    uid === undefined
      ? machine
      : [...(runtimeOf(machine)?.containers.values() ?? [])].find(
          ({ sandbox, process }) => sandbox.config.uid === uid && process?.isRunning,
        );
  if (!machine.isOn || owner === undefined) return undefined;
  const { host, filter } = stackOf({ machine });
  const nat = filter.tables.table('nat');
  return {
    hosts: readHosts(owner.files),
    resolver: resolverConfig(owner),
    sockets: host.listening.map(({ ip, port, owner: { program, args, startedAt } }) => ({
      ip,
      port,
      isPortForward: args.includes('port-forward'),
      program: program.name,
      service: program.name === desktopProxy ? args[1] : undefined,
      since: startedAt,
    })),
    natPorts: [...nat.values()]
      .flatMap(({ rules }) => rules)
      .filter(({ target }) => target.type === 'DNAT')
      .flatMap(({ destinationPort }) => destinationPort ?? []),
    routes: host.routes
      .filter(({ destination, device, via }) =>
        via ? destination !== '0.0.0.0/0' : device !== 'eth0',
      )
      .map(({ destination }) => destination),
    services: (nat.get('KUBE-SERVICES')?.rules ?? []).map(({ comment = '' }) =>
      comment.replace(/[: ].*/, ''),
    ),
  };
}
