/** Follows a request from its client to the first broken link. */
import type { Service } from '../../../../api/types.gen.ts';
import { isInCidr, isPublic } from '../../../../host/net/address.ts';
import { portsOf } from '../../../diagrams/request-path/services.ts';
import { isLoopback } from '../../../diagrams/request-path/tracker.ts';
import type { AddressDiagnosis } from '../../diagnosis.ts';
import { namespaceFlag } from '../../examination.ts';
import { listOf } from '../../findings.ts';
import { checkLoadBalancer } from '../load-balancer.ts';
import { activePods, allServices } from '../../objects.ts';
import { checkConnection } from '../policies.ts';
import { reachPod, reachService } from './endpoints.ts';
import { reachLoopback, reachMachine, tcpPortsOf } from './machines.ts';
import { resolveHost } from './names.ts';
import {
  addressAt,
  checkHardware,
  failsAt,
  failsOn,
  firstOf,
  nodePortAddress,
  type Request,
} from './request.ts';

export async function followRequest(request: Request): Promise<AddressDiagnosis> {
  const {
    pod,
    machine,
    address: { host, port },
  } = request;
  const ip = await resolveHost(request);
  if (typeof ip !== 'string') return ip;
  if (isLoopback(ip) || ip === '0.0.0.0') return reachLoopback(request);
  const isOnNode =
    request.namespace !== undefined || request.examination.observer.nodeOn(machine) !== undefined;
  const offline = isOnNode ? undefined : checkHardware(request, machine);
  if (offline !== undefined) return offline;
  // `minikube tunnel` and Docker add routes to the laptop.
  const isRouted =
    !isOnNode && request.network?.routes.some((block) => isInCidr(ip, block)) === true;
  for (const examination of request.clusters) {
    const isInside = isRouted || (isOnNode && examination === request.examination);
    const result = await reachAddress({ ...request, examination }, ip, isInside);
    if (result !== undefined) return result;
  }
  if (isPublic(ip))
    return {
      diagnosis: pod && checkConnection({ from: pod, to: ip, port }, request.examination)[0],
    };
  // Routers and bridges have the first addresses of their networks.
  if (isRouted || /\.[01]$/.test(ip) || request.examination.observer.hollow) return {};
  return failsOn(
    machine,
    { is: 'addressUnused', ip, host },
    'kubectl get nodes,services,pods -o wide',
  );
}

const externalIps = ({ spec, status }: Service): (string | undefined)[] => [
  ...(spec.externalIPs ?? []),
  ...(status?.loadBalancer?.ingress ?? []).map(({ ip }) => ip),
];

/** Returns undefined if nothing in the request's cluster has the address. */
async function reachAddress(
  request: Request,
  ip: string,
  isInside: boolean,
): Promise<AddressDiagnosis | undefined> {
  const {
    examination,
    address: { host, port },
  } = request;
  const services = examination
    .once(allServices)
    .filter((one) => one.spec.clusterIP === ip || externalIps(one).includes(ip));
  const [service] = services;
  const cause = { is: 'addressOnlyInCluster', ip } as const;
  const isClusterIp = service?.spec.clusterIP === ip;
  if (isClusterIp && !isInside)
    return {
      ...failsAt(
        service,
        cause,
        `kubectl get services${namespaceFlag(service.metadata.namespace)}`,
      ),
      instead: nodePortAddress(request, service),
    };
  const ports = services.flatMap(tcpPortsOf);
  const backend = ports.find((one) => one.port.port === port);
  if (backend !== undefined) {
    const found = isInside ? [] : await checkLoadBalancer(backend.service, examination);
    if (found.length > 0) return firstOf(backend.service, found);
    const isEntry = isClusterIp && examination.observer.nodeOn(request.machine);
    return reachService(
      request,
      backend,
      isEntry ? { node: request.machine, field: 'internalTrafficPolicy' } : undefined,
    );
  }
  const machine = [...examination.observer.machines.values()].find(
    ({ description }) => description.ip === ip,
  );
  if (machine !== undefined) return reachMachine(request, machine.description.name);
  if (service !== undefined)
    return {
      ...failsAt(service, {
        is: 'servicePortUnknown',
        wanted: `${port}`,
        found: listOf(portsOf(service)),
      }),
      instead: ports[0] && addressAt(request, host, ports[0].port.port),
    };
  const pod = examination.once(activePods).find(({ status }) => status?.podIP === ip);
  if (pod === undefined) return undefined;
  return isInside
    ? reachPod(request, pod, port)
    : failsAt(pod, cause, `kubectl get pods -o wide${namespaceFlag(pod.metadata.namespace)}`);
}
