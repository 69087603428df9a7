/**
 * Finds the addresses at which clients reach the controller. The rules are those of
 * internal/ingress/status/status.go.
 */
import { isPodReady } from '../../api/kinds/pod/queries.ts';
import type { IngressLoadBalancerIngress, Node, Pod, Service } from '../../api/types.gen.ts';
import type { InformerFactory } from '../../k8s/client/index.ts';

export type Addresses = readonly IngressLoadBalancerIngress[];

/** An address as text, or a finished entry from a load balancer's status. */
type Found = string | IngressLoadBalancerIngress;

const toEntry = (found: Found): IngressLoadBalancerIngress =>
  typeof found === 'string' ? { [/^[\d.]+$/.test(found) ? 'ip' : 'hostname']: found } : found;

function addressesOfService({ spec, status }: Partial<Service> = {}): readonly Found[] {
  if (spec === undefined) return [];
  const { type, clusterIP = '', externalIPs = [] } = spec;
  if (type === 'LoadBalancer') return [...(status?.loadBalancer?.ingress ?? []), ...externalIPs];
  return type === 'NodePort' && externalIPs.length > 0 ? externalIPs : [clusterIP];
}

/** Returns each node's address of the first of these types that it has. */
function addressesOfNodes(nodes: readonly Node[], types: readonly string[]): readonly Found[] {
  const best = nodes.flatMap(({ status }) => {
    const ranked = types.flatMap(
      (type) => status?.addresses?.find((one) => one.type === type) ?? [],
    );
    return ranked[0]?.address || [];
  });
  return [...new Set(best)].sort();
}

/** Returns the addresses from a flag, or else from a Service or the ready replicas' nodes. */
export function publishedAddresses(
  flags: ReadonlyMap<string, string>,
  informers: InformerFactory,
  replicas: readonly Pod[],
): Addresses {
  const service = flags.get('publish-service');
  const isInternal = flags.get('report-node-internal-ip-address') === 'true';
  const nodes = replicas
    .filter((pod) => pod.status?.phase === 'Running' && isPodReady(pod))
    .flatMap(({ spec }) => informers.of('Node').store.get(spec?.nodeName ?? '') ?? []);
  const discovered =
    service === undefined
      ? addressesOfNodes(nodes, isInternal ? ['InternalIP'] : ['ExternalIP', 'InternalIP'])
      : addressesOfService(informers.of('Service').store.get(service));
  return (flags.get('publish-status-address')?.split(/,\s*/) ?? discovered).map(toEntry);
}
