/** The Services that a node's kubelet knows, from which its stand-ins choose their calls. */
import type { Machine } from '../../machine.ts';

export interface KnownService {
  readonly namespace: string;
  readonly name: string;
  /** Undefined if it is headless. */
  readonly clusterIp: string | undefined;
  readonly tcpPorts: readonly number[];
  readonly udpPorts: readonly number[];
  /** Empty if it leads out of the cluster, as an ExternalName does. */
  readonly selector: Readonly<Record<string, string>>;
  /** Whether it is a NodePort or a LoadBalancer. */
  readonly isExposed: boolean;
}

export const serviceKey = (namespace: string, name: string): string => `${namespace}/${name}`;

/** The list outlives the kubelet, as the containers do. */
class KnownServices {
  readonly byKey = new Map<string, KnownService>();
  private readonly listeners = new Set<() => void>();

  set(service: KnownService): void {
    this.byKey.set(serviceKey(service.namespace, service.name), service);
    for (const listener of this.listeners) listener();
  }

  /** Calls back when a Service is added or changed. Returns an unsubscribe function. */
  onChange(listener: () => void): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }
}

const ofMachine = new WeakMap<Machine, KnownServices>();

export function knownServicesOf(machine: Machine): KnownServices {
  let services = ofMachine.get(machine);
  if (services === undefined) ofMachine.set(machine, (services = new KnownServices()));
  return services;
}
