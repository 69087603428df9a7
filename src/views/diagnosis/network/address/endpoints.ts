/** Follows a request from a Service to its Pods, and through a proxy to the next Service. */
import { isPodReady } from '../../../../api/kinds/pod/queries.ts';
import type { Pod } from '../../../../api/types.gen.ts';
import {
  backendOf,
  findPort,
  hasSelector,
} from '../../../../k8s/controllers/endpoints/backends.ts';
import type { AddressDiagnosis } from '../../diagnosis.ts';
import { namespaceFlag } from '../../examination.ts';
import { listOf } from '../../findings.ts';
import type { Backend } from '../ingress.ts';
import { checkKubeProxy } from '../kube-proxy.ts';
import { isOutdated, selectedPods } from '../../objects.ts';
import { checkConnection } from '../policies.ts';
import { checkLoopback, openPorts, socketsCommand } from '../ports.ts';
import { checkBackends } from '../service.ts';
import {
  addressAt,
  checkHardware,
  failsAt,
  firstOf,
  nodeIp,
  type Request,
  through,
} from './request.ts';
import { routeRequest } from './routing.ts';

const maxPods = 10;

/** The node whose rules forward a request, and the Service's field that applies there. */
interface Entry {
  readonly node: string;
  readonly field: 'externalTrafficPolicy' | 'internalTrafficPolicy';
}

export async function reachService(
  request: Request,
  { service, port }: Backend,
  entry?: Entry,
): Promise<AddressDiagnosis> {
  const { examination } = request;
  const { metadata, spec } = service;
  const found = [
    ...(await checkBackends(service, examination, [port])),
    ...(entry ? await checkKubeProxy(service, examination, entry.node) : []),
  ];
  if (found.length > 0 || !hasSelector(spec.selector) || spec.type === 'ExternalName')
    return firstOf(service, found);
  const command = `kubectl get pods -o wide${namespaceFlag(metadata.namespace)}`;
  const ready = selectedPods(service, examination).filter(
    (pod) => backendOf(service, pod)?.isReady && findPort(pod, port),
  );
  if (ready.length === 0) return failsAt(service, { is: 'noReadyEndpoint' }, command);
  const isLocal = entry?.node && spec[entry.field] === 'Local';
  const pods = ready.filter(
    (pod) => !isLocal || examination.observer.machineOf(pod) === entry.node,
  );
  if (entry && pods.length === 0) {
    const hasOther = entry.field === 'externalTrafficPolicy';
    const instead = hasOther
      ? addressAt(request, nodeIp(examination, ready[0]), request.address.port)
      : undefined;
    return { ...failsAt(service, { is: 'noLocalEndpoint', ...entry }, command), instead };
  }
  for (const pod of pods.slice(0, maxPods)) {
    const result = await reachPod(request, pod, findPort(pod, port) ?? 0);
    // A proxy's own Service and Pod work, so the chain starts at its rule.
    if (result.isProxied) return result;
    if (result.diagnosis === undefined) continue;
    const isReplaced = result.diagnosis.chain[0]?.kind === 'Pod' && isOutdated(pod, examination);
    return isReplaced
      ? failsAt(service, { is: 'endpointBeingReplaced' }, command)
      : through(service, result);
  }
  return {};
}

export async function reachPod(
  request: Request,
  pod: Pod,
  port: number,
): Promise<AddressDiagnosis> {
  const { examination } = request;
  const { observer } = examination;
  const machine = observer.machineOf(pod);
  const dead = checkHardware(request, machine);
  if (dead !== undefined && machine !== request.machine) return through(pod, dead);
  // Policies do not apply to a Pod's own node.
  const outside =
    machine === request.machine
      ? undefined
      : observer.machines.get(request.machine)?.description.ip;
  const from = request.pod && !request.pod.spec.hostNetwork ? request.pod : outside;
  const [diagnosis] = [
    ...(from ? checkConnection({ from, to: pod, port }, examination) : []),
    ...checkLoopback(pod, port, examination),
  ];
  return diagnosis ? { diagnosis } : reachSocket(request, pod, port);
}

/** Follows a request that is inside a Pod's network namespace. */
export async function reachSocket(
  request: Request,
  pod: Pod,
  port: number,
): Promise<AddressDiagnosis> {
  const { examination } = request;
  const open = openPorts(pod, examination);
  if (open?.includes(port) === false) {
    const [diagnosis] = isPodReady(pod) || open.length > 0 ? [] : await examination.follow(pod);
    const cause = { is: 'podPortClosed', wanted: `${port}`, found: listOf(open) } as const;
    return diagnosis ? { diagnosis } : failsAt(pod, cause, socketsCommand(pod, examination));
  }
  const routing = request.isProxied ? undefined : await routeRequest(request, pod, port);
  if (routing === undefined) return {};
  if (!('owner' in routing)) return { ...routing, isProxied: true };
  const next = { ...request, pod, machine: examination.observer.machineOf(pod), isProxied: true };
  for (const backend of routing.backends) {
    const { diagnosis } =
      'cause' in backend ? { diagnosis: backend } : await reachService(next, backend);
    if (diagnosis) return { ...firstOf(routing.owner, [diagnosis]), isProxied: true };
  }
  return { isProxied: true };
}
