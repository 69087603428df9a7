/**
 * Decides where this node sends the traffic for a Service's port. Endpoints are chosen by the rules
 * of pkg/proxy/topology.go.
 */
import { externalChain, firewallChain, localChain, serviceChain } from './chain-names.ts';
import type { ProxiedEndpoint, ProxiedPort } from './service-ports.ts';

/** A chain that spreads traffic over endpoints. Without endpoints it does not exist. */
export interface Balancer {
  readonly chain: string;
  readonly endpoints: readonly ProxiedEndpoint[];
}

export interface PortPlan {
  readonly port: ProxiedPort;
  /** Whether no node has a usable endpoint. */
  readonly isDead: boolean;
  /** The balancers of the two traffic policies. */
  readonly cluster: Balancer | undefined;
  readonly local: Balancer | undefined;
  /** The balancers for the cluster IP and for all other addresses. Undefined blocks the traffic. */
  readonly inside: Balancer | undefined;
  readonly outside: Balancer | undefined;
  /** The names of the port's KUBE-EXT and KUBE-FW chains, if it has them. */
  readonly external: string | undefined;
  readonly firewall: string | undefined;
}

/** Returns the ready endpoints or, as a last resort, the terminating ones that still serve. */
export function usableOf(endpoints: readonly ProxiedEndpoint[]): readonly ProxiedEndpoint[] {
  const ready = endpoints.filter((one) => one.isReady);
  return ready.length > 0 ? ready : endpoints.filter((one) => one.isServing && one.isTerminating);
}

const hints = ['isForNode', 'isForZone'] as const;

/** Narrows endpoints by the first kind of hint that all of them have, and that leaves some. */
function nearestOf(endpoints: readonly ProxiedEndpoint[]): readonly ProxiedEndpoint[] {
  const hint = hints.find(
    (key) =>
      endpoints.every((one) => one.isReady && one[key] !== undefined) &&
      endpoints.some((one) => one[key]),
  );
  return hint === undefined ? endpoints : endpoints.filter((one) => one[hint]);
}

export function planPort(port: ProxiedPort): PortPlan {
  const { name, protocol, endpoints, isInternalLocal, isExternalLocal, loadBalancerIPs } = port;
  const isExposed = port.nodePort !== 0 || port.externalIPs.length + loadBalancerIPs.length > 0;
  const isGuarded = loadBalancerIPs.length > 0 && port.sourceRanges.length > 0;
  const usable = usableOf(endpoints);
  const isDead = usable.length === 0;
  const anywhere = isExposed || !isInternalLocal ? nearestOf(usable) : [];
  const here =
    isInternalLocal || (isExposed && isExternalLocal)
      ? usableOf(endpoints.filter((one) => one.isLocal))
      : [];
  const cluster =
    anywhere.length > 0 ? { chain: serviceChain(name, protocol), endpoints: anywhere } : undefined;
  const local =
    here.length > 0 ? { chain: localChain(name, protocol), endpoints: here } : undefined;
  return {
    port,
    isDead,
    cluster,
    local,
    inside: isInternalLocal ? local : cluster,
    outside: isExternalLocal ? local : cluster,
    external: isExposed && !isDead ? externalChain(name, protocol) : undefined,
    firewall: isGuarded && !isDead ? firewallChain(name, protocol) : undefined,
  };
}
