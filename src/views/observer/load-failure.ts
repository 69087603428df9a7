/** Explains from the cluster's state why an address did not respond to the laptop. */
import type { EndpointSlice, Ingress, Pod, Service } from '../../api/types.gen.ts';
import { matchesPairs } from '../../api/selectors.ts';
import { isIp } from '../../host/net/address.ts';
import { parseUrl } from '../../shell/commands/net/url.ts';
import type { ClusterState } from '../../trace/cluster-state.ts';
import type { LoadFailureCause } from '../queries/browser-view.ts';
import type { MachineFacts } from './machine-view.ts';
import { isForCluster } from '../machine-views.ts';

export interface ObservedCluster {
  readonly cluster: ClusterState;
  readonly machines: ReadonlyMap<string, MachineFacts>;
}

/** Returns the explanation, or undefined if no known cause applies. */
export function explainLoadFailure(
  url: string,
  observed: ObservedCluster,
): LoadFailureCause | undefined {
  const { host = '', port = 80 } = parseUrl(url) ?? {};
  if (/(^|\.)localhost$/.test(host) || host.startsWith('127.')) {
    return { because: 'not-forwarded', names: { port: `${port}` } };
  }
  return isIp(host) ? explainAddress(host, port, observed) : explainHostName(host, observed);
}

function explainAddress(
  ip: string,
  port: number,
  observed: ObservedCluster,
): LoadFailureCause | undefined {
  const { cluster, machines } = observed;
  const service = servicesOf(cluster).find(({ spec }) => spec?.clusterIP === ip);
  if (service !== undefined) {
    // `minikube tunnel` makes the cluster IP reachable, and publishes it as the external IP.
    if (service.status?.loadBalancer?.ingress?.[0]?.ip === ip) return undefined;
    const { name } = service.metadata;
    return { because: 'cluster-ip', names: { ip, name }, ...alternativeAddress(service, observed) };
  }
  const machine = [...machines.values()].find(({ description }) => description.ip === ip);
  if (machine !== undefined)
    return explainMachine(machine, port, narrowed(observed, machine.description.cluster));
  const balanced = servicesOf(cluster).find(({ status }) =>
    status?.loadBalancer?.ingress?.some((address) => address.ip === ip),
  );
  if (balanced !== undefined) {
    // With ready Pods, the cause may also be that no node announces the address.
    const cause = explainService(
      balanced,
      undefined,
      narrowed(observed, cluster.clusterOf(balanced)),
    );
    return cause?.because.startsWith('none-') ? cause : undefined;
  }
  const pod = [...cluster.of<Pod>('Pod').values()].find(({ status }) => status?.podIP === ip);
  if (pod === undefined) return { because: 'no-machine', names: { ip } };
  return { because: 'pod-ip', names: { ip, name: pod.metadata.name } };
}

function explainMachine(
  { description, isOn, isCableCut }: MachineFacts,
  port: number,
  observed: ObservedCluster,
): LoadFailureCause | undefined {
  const names = { machine: description.name, port: `${port}` };
  if (!isOn) return { because: 'powered-off', names };
  if (isCableCut) return { because: 'cable-cut', names };
  const services = servicesOf(observed.cluster);
  const portOf = ({ spec }: Service) => spec?.ports?.find(({ nodePort }) => nodePort === port);
  const service = services.find((each) => portOf(each) !== undefined);
  if (service !== undefined) return explainService(service, portOf(service)?.targetPort, observed);
  // The user tried a Service's port instead of its node port.
  const inner = services.find(
    ({ spec }) =>
      spec?.ports?.some((each) => each.port === port && each.nodePort !== undefined) === true,
  );
  if (inner === undefined) return { because: 'closed-port', names };
  const given = { ...names, name: inner.metadata.name };
  return {
    because: 'inner-port',
    names: given,
    ...alternativeAddress(inner, observed, description.ip),
  };
}

function explainService(
  { metadata, spec }: Service,
  targetPort: number | string | undefined,
  { cluster }: ObservedCluster,
): LoadFailureCause | undefined {
  const { name, namespace } = metadata;
  const isOfService = (slice: EndpointSlice): boolean =>
    slice.metadata.namespace === namespace &&
    slice.metadata.labels?.['kubernetes.io/service-name'] === name;
  const isReady = [...cluster.of<EndpointSlice>('EndpointSlice').values()]
    .filter(isOfService)
    .some(({ endpoints }) => endpoints?.some(({ conditions }) => conditions?.ready !== false));
  const port = `${targetPort ?? ''}`;
  if (isReady && spec?.externalTrafficPolicy !== 'Local') {
    return { because: 'nothing-listens', names: { name, port } };
  }
  if (isReady) return { because: 'only-local', names: { name } };
  const selector = spec?.selector ?? {};
  const isSelected = [...cluster.of<Pod>('Pod').values()].some(
    (pod) =>
      pod.metadata.namespace === namespace && matchesPairs(selector, pod.metadata.labels ?? {}),
  );
  if (isSelected) return { because: 'none-ready', names: { name } };
  const pairs = Object.entries(selector).map(([key, value]) => `${key}=${value}`);
  return { because: 'none-chosen', names: { name, labels: pairs.join(',') } };
}

function explainHostName(host: string, observed: ObservedCluster): LoadFailureCause {
  const { cluster } = observed;
  const ingress = [...cluster.of<Ingress>('Ingress').values()].find(({ spec }) =>
    spec?.rules?.some((rule) => rule.host === host),
  );
  if (ingress !== undefined) {
    const node = nodeIp(narrowed(observed, cluster.clusterOf(ingress)));
    return { because: 'ingress-name', names: { host, name: ingress.metadata.name, node } };
  }
  const first = host.split('.')[0];
  const isInner = !host.includes('.') || /\.(svc|local)$|\.svc\./.test(host);
  const service = servicesOf(cluster).find(({ metadata }) => metadata.name === first);
  if (service === undefined || !isInner) return { because: 'unknown-name', names: { host } };
  return { because: 'service-name', names: { host }, ...alternativeAddress(service, observed) };
}

/** Returns only one of several clusters, with its machines. */
function narrowed(observed: ObservedCluster, name: string | undefined): ObservedCluster {
  if (name === undefined) return observed;
  const machines = [...observed.machines].filter(([, each]) => each.description.cluster === name);
  return { cluster: observed.cluster.forCluster(name), machines: new Map(machines) };
}

const servicesOf = (cluster: ClusterState): readonly Service[] => [
  ...cluster.of<Service>('Service').values(),
];

/** Returns the IP of a node that is powered on, preferably a worker. */
function nodeIp({ machines }: ObservedCluster): string {
  const nodes = [...machines.values()].filter(
    ({ description, isOn }) => isOn && isForCluster(description),
  );
  const node = nodes.find(({ description }) => description.role === 'worker') ?? nodes[0];
  return node?.description.ip ?? '';
}

/** Returns an address where the laptop can reach a Service, if it has a node port. */
function alternativeAddress(
  { metadata, spec }: Service,
  observed: ObservedCluster,
  node = nodeIp(narrowed(observed, observed.cluster.clusterOf({ metadata }))),
): Pick<LoadFailureCause, 'instead'> {
  const port = spec?.ports?.find(({ nodePort }) => nodePort !== undefined)?.nodePort;
  return port === undefined ? {} : { instead: `${node}:${port}` };
}
