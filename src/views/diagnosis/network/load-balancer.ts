/** Examines the external address of a Service of type LoadBalancer. */
import type { Service } from '../../../api/types.gen.ts';
import { describeCommand, type Examination, type Findings, namespaceFlag } from '../examination.ts';
import { followFirst } from '../findings.ts';
import {
  allServices,
  isDesktop,
  isMinikube,
  maySuggestDesktop,
  sourcesWithImage,
} from '../objects.ts';
import { forwardsOf, isOnLocalhost, socketOf } from '../../../programs/docker-desktop/forwards.ts';
import { keyOf } from '../../../api/object.ts';

export async function checkLoadBalancer(
  service: Service,
  examination: Examination,
): Promise<Findings> {
  const { spec, status } = service;
  if (spec.type !== 'LoadBalancer' || spec.externalIPs?.length) return [];
  const { cluster } = examination;
  const [address] = status?.loadBalancer?.ingress ?? [];
  const providers = sourcesWithImage(examination, /metallb\/(controller|speaker)/).map(
    ({ owner }) => owner,
  );
  if (isDesktop(examination)) {
    if (isOnLocalhost(service)) return [];
    if (!address && providers.length === 0) return explainNoLocalPort(service, examination);
  }
  if (examination.world.definition.isCloud && providers.length === 0)
    return address ? [] : explainRefusal(service, examination);
  if (providers.length === 0) return address ? [] : explainNoProvider(service, examination);
  if (address !== undefined) {
    const { ip = '' } = address;
    if (ip === spec.clusterIP || cluster.of('L2Advertisement').size > 0) return [];
    return [
      { cause: { is: 'addressNotAdvertised', ip }, command: 'kubectl get l2advertisements -A' },
    ];
  }
  const pools = [...cluster.of('IPAddressPool').values()];
  if (!pools.some(({ metadata }) => metadata.namespace === providers[0]?.metadata.namespace))
    return [{ cause: { is: 'noAddressPool' }, command: 'kubectl get ipaddresspools -A' }];
  const found = await followFirst(providers, examination);
  const { reason, message = '' } = examination.eventsOf(service).at(-1) ?? {};
  if (found.length > 0 || reason !== 'AllocationFailed') return found;
  return [{ cause: { is: 'unknown', message }, command: describeCommand(service) }];
}

const unservedClass = (className: string): Findings => [
  { cause: { is: 'loadBalancerClassUnserved', className }, command: 'kubectl get services -A' },
];

/** Finds why the provider has given a Service no load balancer. */
function explainRefusal(service: Service, examination: Examination): Findings {
  if (service.spec.loadBalancerClass) return unservedClass(service.spec.loadBalancerClass);
  const { reason, message = '' } = examination.eventsOf(service).at(-1) ?? {};
  if (reason !== 'SyncLoadBalancerFailed') return [];
  return [{ cause: { is: 'unknown', message }, command: describeCommand(service) }];
}

/** Finds why Docker Desktop has not opened a Service's ports on the laptop. */
async function explainNoLocalPort(service: Service, examination: Examination): Promise<Findings> {
  if (service.spec.loadBalancerClass) return unservedClass(service.spec.loadBalancerClass);
  const { network } = (await examination.world.queryMachine('laptop', { type: 'network' })) ?? {};
  const balanced = examination
    .once(allServices)
    .filter(isOnLocalhost)
    .flatMap((one) => forwardsOf(one, 'port'));
  for (const wanted of forwardsOf(service, 'port')) {
    const { port, protocol } = wanted;
    const socket = network?.sockets.find((one) => protocol === 'tcp' && one.port === port);
    const other = (socket ?? balanced.find((one) => socketOf(one) === socketOf(wanted)))?.service;
    const holder = other ?? socket?.program;
    if (holder === undefined || holder === keyOf(service)) continue;
    const isService = other !== undefined;
    const command = isService
      ? 'kubectl get services -A'
      : holder === 'docker-proxy'
        ? 'docker ps'
        : 'ss -ltnp';
    return [{ cause: { is: 'localPortTaken', port, holder, isService }, command }];
  }
  return [];
}

function explainNoProvider({ metadata }: Service, examination: Examination): Findings {
  const cause = {
    is: 'noLoadBalancer',
    isMinikube: isMinikube(examination),
    suggestsDesktop: maySuggestDesktop(examination),
  } as const;
  if (cause.isMinikube && examination.once(hasTunnel)) return [];
  // Many charts ask for a load balancer by default, and a lesson that installs one may not need it.
  const mayBeIntended =
    examination.world.lesson !== undefined &&
    metadata.labels?.['app.kubernetes.io/managed-by'] === 'Helm';
  const target = `service ${metadata.name}${namespaceFlag(metadata.namespace)}`;
  return [
    {
      cause,
      command: `kubectl get ${target}`,
      mayBeIntended,
      workaround: cause.isMinikube ? `minikube ${target}` : undefined,
    },
  ];
}

const hasTunnel = ({ world }: Examination): boolean =>
  [...world.machines.values()]
    .flatMap(({ processes }) => [...processes.values()])
    .some(({ program, args }) => program.name === 'minikube' && args.includes('tunnel'));
