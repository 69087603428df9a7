/** Follows a request to a machine's port: a node port, a host port or `kubectl port-forward`. */
import type { Pod, Service } from '../../../../api/types.gen.ts';
import { portOf } from '../../../diagrams/request-path/services.ts';
import { isLoopback } from '../../../diagrams/request-path/tracker.ts';
import { isInfrastructureNamespace } from '../../../reference-views.ts';
import type { AddressDiagnosis } from '../../diagnosis.ts';
import { namespaceFlag } from '../../examination.ts';
import { listOf } from '../../findings.ts';
import type { Backend } from '../ingress.ts';
import {
  activePods,
  allServices,
  isDesktop,
  maySuggestDesktop,
  nameOf,
  servicesOf,
} from '../../objects.ts';
import { openPorts, socketsCommand } from '../ports.ts';
import { reachPod, reachService, reachSocket } from './endpoints.ts';
import {
  addressAt,
  checkHardware,
  failsAt,
  failsOn,
  firstOf,
  nodeIp,
  nodePortAddress,
  outerPort,
  type Request,
} from './request.ts';
import { ownerOfHost, proxyOf } from './routing.ts';
import { desktopNode } from '../../../../programs/docker-desktop/addresses.ts';
import { keyOf } from '../../../../api/object.ts';
import { checkLoadBalancer } from '../load-balancer.ts';

export const tcpPortsOf = (service: Service): Backend[] =>
  (service.spec.ports ?? [])
    .filter(({ protocol }) => protocol === 'TCP')
    .map((port) => ({ service, port }));

const findNodePort = ({ examination, address: { port } }: Request): Backend | undefined =>
  examination
    .once(allServices)
    .flatMap(tcpPortsOf)
    .find((one) => one.port.nodePort === port);

export async function reachMachine(request: Request, name: string): Promise<AddressDiagnosis> {
  const {
    examination,
    address: { port },
  } = request;
  const { observer, world } = examination;
  const dead = name === request.machine ? undefined : checkHardware(request, name);
  if (dead !== undefined) return dead;
  const isNode = observer.nodeOn(name) !== undefined;
  const backend = findNodePort(request);
  const isExternal = request.namespace === undefined && name !== request.machine;
  if (backend && isNode)
    return reachService(
      request,
      backend,
      isExternal ? { node: name, field: 'externalTrafficPolicy' } : undefined,
    );
  for (const pod of examination.once(activePods)) {
    const mapped = pod.spec.containers
      .flatMap(({ ports = [] }) => ports)
      .find(({ hostPort }) => hostPort === port);
    if (mapped && observer.machineOf(pod) === name)
      return reachPod(request, pod, mapped.containerPort);
  }
  const { network } = (await world.queryMachine(name, { type: 'network' })) ?? {};
  const sockets = network?.sockets.filter((one) => one.port === port) ?? [];
  if (!network || network.natPorts.includes(port) || sockets.some(({ ip }) => !isLoopback(ip)))
    return {};
  const command =
    observer.machines.get(name)?.description.role === 'workstation'
      ? 'ss -ltn'
      : `ssh ${name} ss -ltn`;
  if (sockets.length > 0) return failsOn(name, { is: 'machinePortOnLoopback', port }, command);
  return isNode
    ? explainNodePort(request, name)
    : failsOn(name, { is: 'machinePortClosed', port, nodePorts: '' }, command);
}

/** Explains a closed port of a node by the Service that the request probably means. */
async function explainNodePort(request: Request, node: string): Promise<AddressDiagnosis> {
  const {
    examination,
    address: { host, port },
  } = request;
  const owner = ownerOfHost(request);
  const proxy = owner && proxyOf(owner, examination);
  const [diagnosis] = owner && !proxy ? await examination.follow(owner) : [];
  if (diagnosis) return { diagnosis };
  const all = (proxy ? servicesOf(proxy, examination) : examination.once(allServices)).flatMap(
    tcpPortsOf,
  );
  const exposed = all.filter((one) => one.port.nodePort);
  const internal = all.filter(
    ({ service: { metadata } }) =>
      metadata.name !== 'kubernetes' && !isInfrastructureNamespace(metadata.namespace ?? ''),
  );
  const meant = [...exposed, ...internal].find((one) => one.port.port === port);
  if (meant === undefined) {
    const nodePorts = listOf(exposed.map((one) => `${one.port.nodePort} (${nameOf(one.service)})`));
    const only = exposed.length === 1 ? exposed[0]?.port.nodePort : undefined;
    return {
      ...failsOn(node, { is: 'machinePortClosed', port, nodePorts }, 'kubectl get services -A'),
      instead: only === undefined ? undefined : addressAt(request, host, only),
    };
  }
  const {
    service,
    port: { nodePort },
  } = meant;
  const command = `kubectl get service ${nameOf(service)}${namespaceFlag(service.metadata.namespace)}`;
  if (!nodePort) return failsAt(service, { is: 'serviceNotExposed', port }, command);
  return {
    ...failsAt(service, { is: 'notTheNodePort', port, nodePort }, command),
    instead: addressAt(request, host, nodePort),
  };
}

export async function reachLoopback(request: Request): Promise<AddressDiagnosis> {
  const {
    examination,
    machine,
    network,
    pod,
    address: { host, port },
  } = request;
  if (pod !== undefined) return reachSocket(request, pod, port);
  if (network === undefined || network.natPorts.includes(port)) return {};
  const socket = network.sockets.find((one) => one.port === port);
  if (socket === undefined && examination.observer.nodeOn(machine))
    return reachMachine(request, machine);
  if (socket?.service !== undefined) return reachPublished(request, socket.service);
  const target = forwardingTarget(request, socket?.since ?? 0);
  if (socket !== undefined)
    return target ? reachSocket(target.request, target.pod, target.port) : {};
  // kubectl port-forward exits when the Pod refuses a connection.
  const open = target && openPorts(target.pod, examination);
  if (target && open?.includes(target.port) === false)
    return failsAt(
      target.pod,
      { is: 'forwardedPortClosed', wanted: `${target.port}`, found: listOf(open) },
      socketsCommand(target.pod, examination),
    );
  const backend = findNodePort(request);
  if (backend !== undefined && !isDesktop(examination))
    return {
      ...failsAt(
        backend.service,
        { is: 'nodePortOnLocalhost', port, suggestsDesktop: maySuggestDesktop(examination) },
        'kubectl get nodes -o wide',
      ),
      instead: addressAt(request, nodeIp(examination), port),
    };
  const forwarded = network.sockets.filter((one) => one.isPortForward).map((one) => one.port);
  const balancer = examination
    .once(allServices)
    .find(
      ({ spec }) => spec.type === 'LoadBalancer' && spec.ports?.some((one) => one.port === port),
    );
  if (isDesktop(examination) && (balancer || forwarded.length === 0))
    return explainUnpublished(request, balancer);
  if (balancer && forwarded.length === 0 && maySuggestDesktop(examination))
    return {
      ...failsAt(balancer, { is: 'loadBalancerOnLocalhost', port }, 'kubectl get services -A'),
      instead: nodePortAddress(request, balancer),
    };
  const result = failsOn(
    machine,
    { is: 'localPortClosed', port, forwarded: listOf(forwarded) },
    'ss -ltn',
  );
  return forwarded[0] ? { ...result, instead: addressAt(request, host, forwarded[0]) } : result;
}

/** Follows a request that Docker Desktop relays to a Service. */
async function reachPublished(request: Request, key: string): Promise<AddressDiagnosis> {
  const backend = request.examination
    .once(allServices)
    .filter((one) => keyOf(one) === key)
    .flatMap(tcpPortsOf)
    .find(({ port }) => [port.port, port.nodePort].includes(request.address.port));
  return (
    checkHardware(request, 'laptop') ??
    checkHardware(request, desktopNode) ??
    (backend
      ? reachService(request, backend, { node: desktopNode, field: 'externalTrafficPolicy' })
      : {})
  );
}

/**
 * Explains a port that Docker Desktop has not opened.
 * @param balancer a Service that asks for it.
 */
async function explainUnpublished(
  request: Request,
  balancer: Service | undefined,
): Promise<AddressDiagnosis> {
  const {
    examination,
    machine,
    address: { host, port },
  } = request;
  if (balancer) return firstOf(balancer, await checkLoadBalancer(balancer, examination));
  if (findNodePort(request)) return {};
  const owner = [80, 443].includes(port) ? ownerOfHost(request) : undefined;
  const [diagnosis] = owner && !proxyOf(owner, examination) ? await examination.follow(owner) : [];
  if (diagnosis) return { diagnosis };
  const open = examination.once(allServices).flatMap(tcpPortsOf).filter(outerPort);
  const found = listOf(open.map((one) => `${outerPort(one)} (${nameOf(one.service)})`));
  const meant = open.find((one) => [one.port.port, one.port.targetPort].includes(port));
  return {
    ...failsOn(machine, { is: 'localPortUnpublished', port, found }, 'kubectl get services -A'),
    instead: meant && addressAt(request, host, outerPort(meant) ?? port),
  };
}

/** Returns where the latest connection to a local port was forwarded, if it was made after `since`. */
function forwardingTarget(
  request: Request,
  since: number,
): { request: Request; pod: Pod; port: number } | undefined {
  const { machine, address, clusters } = request;
  const forwarded = request.examination.observer.requests?.byClient
    .get(`${machine} host`)
    ?.findLast(({ at, call }) => at >= since && call?.start.dst === `127.0.0.1:${address.port}`)
    ?.call?.upstream[0];
  for (const examination of clusters) {
    const pod = examination.cluster.of<Pod>('Pod').get(forwarded?.pod?.metadata.uid ?? '');
    if (pod && forwarded?.call)
      return {
        request: { ...request, examination },
        pod,
        port: Number(portOf(forwarded.call.start.dst)),
      };
  }
  return undefined;
}
