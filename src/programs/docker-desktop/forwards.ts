/** Decides which Service gets which port of the laptop. */
import { keyOf } from '../../api/object.ts';
import type { Service } from '../../api/types.gen.ts';
import type { Endpoint } from '../../host/index.ts';
import { desktopNodeIp } from './addresses.ts';

/** A port of the laptop that leads to a Service. */
export interface Forward {
  /** `NAMESPACE/NAME`. */
  readonly service: string;
  readonly protocol: 'tcp' | 'udp';
  readonly port: number;
  readonly to: Endpoint;
}

export interface ForwardPlan {
  /** The forwards by `socketOf`. */
  readonly forwards: ReadonlyMap<string, Forward>;
  /** The LoadBalancer Services that have all their ports. */
  readonly balanced: ReadonlySet<Service>;
}

/** Returns a key such as `80/tcp`. */
export const socketOf = ({ port, protocol }: Forward): string => `${port}/${protocol}`;

export const isOnLocalhost = ({ status }: Service): boolean =>
  status?.loadBalancer?.ingress?.[0]?.hostname === 'localhost';

/** Whether a Service asks for a load balancer, and no other one, such as MetalLB, is in charge. */
export const wantsLocalhost = (service: Service): boolean =>
  service.spec.type === 'LoadBalancer' &&
  !service.spec.loadBalancerClass &&
  (isOnLocalhost(service) || !service.status?.loadBalancer?.ingress?.length);

/** Returns the forwards for a Service's ports, or for its node ports. */
export const forwardsOf = (service: Service, field: 'port' | 'nodePort'): Forward[] =>
  (service.spec.ports ?? []).flatMap((one): Forward[] => {
    const port = one[field];
    if (!port || one.protocol === 'SCTP') return [];
    const to = one.nodePort
      ? { ip: desktopNodeIp, port: one.nodePort }
      : { ip: service.spec.clusterIP ?? '', port: one.port };
    return [
      { service: keyOf(service), protocol: one.protocol === 'UDP' ? 'udp' : 'tcp', port, to },
    ];
  });

/**
 * Gives a load balancer all its ports or none. A free port goes to the Service that had it, or else
 * to the oldest.
 *
 * @param isTaken whether another Service or a program has the port now.
 */
export function planForwards(
  services: readonly Service[],
  isTaken: (forward: Forward) => boolean,
): ForwardPlan {
  const forwards = new Map<string, Forward>();
  const claim = (wanted: readonly Forward[]): boolean => {
    if (wanted.some((one) => forwards.has(socketOf(one)) || isTaken(one))) return false;
    for (const one of wanted) forwards.set(socketOf(one), one);
    return true;
  };
  const createdAt = ({ metadata }: Service): number => Date.parse(metadata.creationTimestamp ?? '');
  const waiting = services
    .filter(wantsLocalhost)
    .toSorted(
      (a, b) => Number(isOnLocalhost(b)) - Number(isOnLocalhost(a)) || createdAt(a) - createdAt(b),
    );
  const balanced = new Set<Service>();
  for (const service of waiting) if (claim(forwardsOf(service, 'port'))) balanced.add(service);
  for (const service of services) for (const one of forwardsOf(service, 'nodePort')) claim([one]);
  return { forwards, balanced };
}
