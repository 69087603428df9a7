/**
 * Finds the Pods that back a Service, and their ports. Upstream: k8s.io/endpointslice,
 * pkg/controller/endpoint/endpoints_controller.go.
 */
import { isPodFinished, isPodReady } from '../../../api/kinds/pod/queries.ts';
import { keyOf } from '../../../api/object.ts';
import type { Pod, Service, ServicePort } from '../../../api/types.gen.ts';
import { mapMatches, type ReconcileView } from '../../client/index.ts';

/** A port as slices have it. */
export interface ResolvedPort {
  readonly name: string;
  readonly port: number;
  readonly protocol: string;
  readonly appProtocol?: string;
}

/** A Pod behind a Service. */
export interface ServiceBackend {
  readonly pod: Pod;
  readonly ip: string;
  readonly ports: readonly ResolvedPort[];
  readonly isReady: boolean;
  /** Whether the Pod is ready, even if it is terminating. */
  readonly isServing: boolean;
  readonly isTerminating: boolean;
  /** The Pod's hostname, if its subdomain is this Service. Upstream: ShouldSetHostname. */
  readonly hostname: string | undefined;
}

/** Returns the keys of the Services whose selector matches the Pod. */
export function servicesFor(pod: Pod, view: ReconcileView): readonly string[] {
  const { namespace = '', labels } = pod.metadata;
  if (labels === undefined) return [];
  return view
    .of('Service')
    .inNamespace(namespace)
    .filter(({ spec }) => hasSelector(spec.selector) && mapMatches(spec.selector)(labels))
    .map(keyOf);
}

export const hasSelector = (selector: Readonly<Record<string, string>> | undefined): boolean =>
  selector !== undefined && Object.keys(selector).length > 0;

/** Returns a Pod as a backend if it is unfinished, matches the selector and has an IP address. */
export function backendOf(service: Service, pod: Pod): ServiceBackend | undefined {
  const ip = pod.status?.podIP;
  if (!ip || isPodFinished(pod) || !selects(service, pod)) return undefined;
  const isTerminating = pod.metadata.deletionTimestamp !== undefined;
  const isServing = isPodReady(pod);
  return {
    pod,
    ip,
    ports: portsOf(service, pod),
    isReady: (service.spec.publishNotReadyAddresses ?? false) || (isServing && !isTerminating),
    isServing,
    isTerminating,
    hostname: pod.spec.subdomain === service.metadata.name ? pod.spec.hostname : undefined,
  };
}

export const selects = (service: Service, { metadata }: Pod): boolean =>
  metadata.namespace === service.metadata.namespace &&
  mapMatches(service.spec.selector)(metadata.labels);

function portsOf({ spec }: Service, pod: Pod): readonly ResolvedPort[] {
  const ports: ResolvedPort[] = [];
  for (const servicePort of spec.ports ?? []) {
    const port = findPort(pod, servicePort);
    if (port === undefined) continue;
    const { name = '', protocol = 'TCP', appProtocol } = servicePort;
    ports.push({ name, port, protocol, ...(appProtocol === undefined ? {} : { appProtocol }) });
  }
  return ports;
}

/** A named targetPort is resolved per Pod, so it may differ between Pods. */
export function findPort(
  { spec }: Pod,
  { targetPort, port, protocol = 'TCP' }: ServicePort,
): number | undefined {
  if (typeof targetPort === 'number') return targetPort;
  if (targetPort === undefined || targetPort === '') return port;
  for (const container of [...spec.containers, ...(spec.initContainers ?? [])]) {
    for (const candidate of container.ports ?? []) {
      if (candidate.name === targetPort && (candidate.protocol ?? 'TCP') === protocol) {
        return candidate.containerPort;
      }
    }
  }
  return undefined;
}
