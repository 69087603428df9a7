/**
 * flannel's host-gw backend: a route to every other node's subnet, with that node as the gateway.
 * Nothing is encapsulated. Upstream: pkg/backend/hostgw, pkg/backend/route_network.go.
 */
import type { Links } from '../../host/net/links.ts';
import type { Backend, SubnetLease } from './backend.ts';

/** Replaces the route to a node's subnet by one through that node. */
export function routeDirectly(host: Links, { subnet, publicIP }: SubnetLease): void {
  host.removeRoute(subnet);
  host.addRoute({ destination: subnet, via: publicIP, device: 'eth0' });
}

export class HostGatewayBackend implements Backend {
  readonly type = 'host-gw';
  readonly repairDelayMs = 10_000;
  private readonly host: Links;

  constructor(host: Links) {
    this.host = host;
  }

  get mtu(): number {
    return this.host.devices.get('eth0')?.mtu ?? 1_500;
  }

  register(): string {
    return 'null';
  }

  configure(): void {
    // The bridge plugin adds the route to this node's own subnet.
  }

  add(lease: SubnetLease): void {
    routeDirectly(this.host, lease);
  }

  remove({ subnet }: SubnetLease): void {
    this.host.removeRoute(subnet);
  }

  repair(_: string, leases: readonly SubnetLease[]): (readonly [string, string])[] {
    const present = new Set(this.host.routes.map(({ destination }) => destination));
    const missing = leases.filter(({ subnet }) => !present.has(subnet));
    for (const lease of missing) routeDirectly(this.host, lease);
    return missing.map(({ subnet, publicIP }) => [
      'route_network.go:254',
      `Route recovered ${subnet} : ${publicIP}`,
    ]);
  }
}
