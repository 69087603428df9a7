/** The interface of flannel's backends, and the leases that nodes publish for each other. */
import type { Node } from '../../api/types.gen.ts';

/** A node's subnet and how to reach it, as its annotations say. */
export interface SubnetLease {
  /** `10.244.1.0/24`. */
  readonly subnet: string;
  readonly publicIP: string;
  /** The backend's own data, as JSON. */
  readonly data: string;
}

/** Carries packets to the Pods of other nodes. */
export interface Backend {
  readonly type: 'vxlan' | 'host-gw';
  /** The MTU for Pods. */
  readonly mtu: number;
  /** Prepares the machine, and returns the data for this node's lease. */
  register(): string;
  /** Configures this node's subnet. */
  configure(subnet: string): void;
  /** Adds the routes to another node. */
  add(lease: SubnetLease): void;
  remove(lease: SubnetLease): void;
  /** Restores what the real backend restores after it was deleted, and returns lines for the log. */
  repair(
    subnet: string,
    leases: readonly SubnetLease[],
  ): readonly (readonly [location: string, message: string])[];
  /** How long the real backend takes to notice a deletion, in ms. */
  readonly repairDelayMs: number;
}

const prefix = 'flannel.alpha.coreos.com/';

export const annotationsOf = (backend: Backend, publicIP: string): Record<string, string> => ({
  [`${prefix}backend-data`]: backend.register(),
  [`${prefix}backend-type`]: backend.type,
  [`${prefix}kube-subnet-manager`]: 'true',
  [`${prefix}public-ip`]: publicIP,
});

/** Reads a Node's lease. Returns undefined if it is incomplete or for another backend. */
export function leaseOf({ metadata, spec }: Node, { type }: Backend): SubnetLease | undefined {
  const annotations = metadata.annotations ?? {};
  if (annotations[`${prefix}kube-subnet-manager`] !== 'true') return undefined;
  if (annotations[`${prefix}backend-type`] !== type) return undefined;
  const publicIP = annotations[`${prefix}public-ip`];
  const subnet = spec?.podCIDR;
  if (publicIP === undefined || subnet === undefined) return undefined;
  const lease = { subnet, publicIP, data: annotations[`${prefix}backend-data`] ?? '' };
  return type === 'vxlan' && vtepMacOf(lease) === undefined ? undefined : lease;
}

export const vtepMacOf = ({ data }: SubnetLease): string | undefined =>
  /"VtepMAC":"([0-9a-f:]+)"/.exec(data)?.[1];

export const isSameLease = (a: SubnetLease | undefined, b: SubnetLease): boolean =>
  a?.subnet === b.subnet && a.publicIP === b.publicIP && a.data === b.data;
