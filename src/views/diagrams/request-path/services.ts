/** Finds the Service behind an address, and describes it with its endpoints. */
import type { EndpointSlice, Pod, Service } from '../../../api/types.gen.ts';
import type { ClusterState } from '../../../trace/cluster-state.ts';
import type { ServiceStep } from '../request-path-data.ts';

const maxEndpoints = 6;

export const ipOf = (address: string): string => address.split(':')[0] ?? '';
export const portOf = (address: string): string => address.split(':')[1] ?? '';

export interface CalledService {
  readonly service: Service;
  readonly by: ServiceStep['by'];
}

/** Returns the Service that has an address, whatever its port, or whose node port it is. */
export function serviceAt(
  cluster: ClusterState,
  address: string,
  isNode: boolean,
): CalledService | undefined {
  const [ip, port] = [ipOf(address), Number(portOf(address))];
  for (const service of cluster.of<Service>('Service').values()) {
    const { spec, status } = service;
    const { ports = [], externalIPs = [] } = spec ?? {};
    if (spec?.clusterIP === ip) return { service, by: 'ClusterIP' };
    if (isNode && ports.some(({ nodePort }) => nodePort === port))
      return { service, by: 'NodePort' };
    const external = [...externalIPs, ...(status?.loadBalancer?.ingress ?? []).map((at) => at.ip)];
    if (external.includes(ip) && ports.some((each) => each.port === port))
      return { service, by: 'LoadBalancer' };
  }
  return undefined;
}

export const slicesOf = (cluster: ClusterState, { metadata }: Service): EndpointSlice[] =>
  [...cluster.of<EndpointSlice>('EndpointSlice').values()].filter(
    (slice) =>
      slice.metadata.namespace === metadata.namespace &&
      slice.metadata.labels?.['kubernetes.io/service-name'] === metadata.name,
  );

const endpointsOf = (cluster: ClusterState, service: Service) =>
  slicesOf(cluster, service).flatMap(({ endpoints }) => endpoints ?? []);

/** @param chosen the address to which the request was sent; empty if there was none. */
export function serviceStep(
  cluster: ClusterState,
  { service, by }: CalledService,
  address: string,
  chosen: string,
): ServiceStep {
  const all = endpointsOf(cluster, service)
    .map(({ addresses, conditions, targetRef }) => ({
      name: targetRef?.name ?? addresses[0] ?? '',
      isReady: conditions?.ready !== false,
      isChosen: addresses.includes(ipOf(chosen)),
    }))
    .toSorted((a, b) => (a.name < b.name ? -1 : 1));
  // A node's rules may be older than the EndpointSlices.
  if (chosen !== '' && !all.some(({ isChosen }) => isChosen))
    all.push({ name: ipOf(chosen), isReady: true, isChosen: true });
  const isChosenLate = all.findIndex(({ isChosen }) => isChosen) >= maxEndpoints;
  const count = maxEndpoints - Number(isChosenLate);
  const endpoints = all.filter(({ isChosen }, index) => isChosen || index < count);
  const { name } = service.metadata;
  return { type: 'service', name, by, address, endpoints, more: all.length - endpoints.length };
}

export const hasReadyEndpoints = (cluster: ClusterState, service: Service): boolean =>
  endpointsOf(cluster, service).some(({ conditions }) => conditions?.ready !== false);

export const portsOf = ({ spec }: Service): string[] =>
  (spec?.ports ?? []).map(({ port, protocol = 'TCP' }) =>
    protocol === 'TCP' ? `${port}` : `${port}/${protocol}`,
  );

/** Returns the Pod with an address. A finished Pod's address may have been reused. */
export const podWithIp = (cluster: ClusterState, ip: string): Pod | undefined =>
  [...cluster.of<Pod>('Pod').values()].findLast(
    ({ spec, status }) => status?.podIP === ip && spec.hostNetwork !== true,
  );
