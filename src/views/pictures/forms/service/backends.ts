/** Lists the Pods and other addresses behind a Service. */
import { isPodFinished } from '../../../../api/kinds/pod/queries.ts';
import type { EndpointSlice, Pod, Service, ServicePort } from '../../../../api/types.gen.ts';
import { hasSelector, selects } from '../../../../k8s/controllers/endpoints/backends.ts';
import { byName, podsOf } from '../../../diagrams/builder.ts';
import { ipOf, portOf } from '../../../diagrams/request-path/services.ts';
import type { FormContext } from '../../form.ts';
import { partOf } from '../../object-items.ts';

export interface Backend {
  readonly id: string;
  /** As in `ServiceCall`. */
  readonly receiver: string;
  readonly pod: Pod | undefined;
  readonly ip: string | undefined;
  /** The port that requests are sent to. Undefined if it gets none. */
  readonly port: string | undefined;
}

/** Returns the ready endpoints of a Service's port, as `IP:PORT`. */
export const readyEndpoints = (
  slices: readonly EndpointSlice[],
  wanted: ServicePort | undefined,
): string[] =>
  slices
    .flatMap(({ ports, endpoints }) => {
      const port = ports?.find(({ name = '' }) => name === (wanted?.name ?? ''))?.port;
      if (wanted !== undefined && port === undefined) return [];
      return (endpoints ?? [])
        .filter(({ conditions }) => conditions?.ready !== false)
        .map(({ addresses: [ip] }) => `${ip}:${port ?? ''}`);
    })
    .toSorted();

export const isBehind = (service: Service, pod: Pod): boolean =>
  hasSelector(service.spec.selector) && selects(service, pod);

/** Returns the subject's Pods, those that the Service selects or just selected, and all other endpoints. */
export function backendsOf(
  service: Service | undefined,
  endpoints: readonly string[],
  context: FormContext,
): Backend[] {
  const { observer, objects, changes } = context;
  const named = new Set(
    objects.flatMap((object) => (object.kind === 'Service' ? [] : podsOf(object, observer))),
  );
  const versions = service ? [service, changes.before(service) ?? service] : [];
  const ports = new Map(endpoints.map((address) => [ipOf(address), portOf(address)]));
  const pods = [...observer.cluster.of<Pod>('Pod').values()]
    .filter((pod) => !isPodFinished(pod))
    .filter(
      (pod) =>
        named.has(pod) ||
        versions.some((each) => isBehind(each, pod)) ||
        (!pod.spec.hostNetwork && ports.has(pod.status?.podIP ?? '')),
    )
    .toSorted(byName)
    .map((pod) => {
      const ip = pod.status?.podIP;
      return {
        id: partOf(pod, context).id,
        receiver: pod.metadata.uid,
        pod,
        ip,
        port: ports.get(ip ?? ''),
      };
    });
  for (const { ip = '' } of pods) ports.delete(ip);
  return [
    ...pods,
    ...[...ports].map(([ip, port]) => ({ id: ip, receiver: ip, pod: undefined, ip, port })),
  ];
}
