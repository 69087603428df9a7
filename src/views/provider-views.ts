/** The parts of the page's views that only the world `cloud` has. */
import type { PoolMachinePhase } from '../api/node-pool.ts';
import type { DiskRecord } from '../trace/records.ts';

export type { NodeVerdict, PodVerdict } from '../api/autoscaler-report.ts';

/** The provider's zones, disks and bill. They are a part of its control plane's view. */
export interface ProviderView {
  readonly zones: readonly string[];
  /** The machines that the pool has ordered, and that do not exist yet. */
  readonly coming: readonly { readonly name: string; readonly zone: string }[];
  readonly disks: readonly DiskView[];
  /** Each change of the number of nodes, oldest first. The first is from the world's opening. */
  readonly nodeCounts: readonly NodeCount[];
}

export interface DiskView extends Omit<DiskRecord, 'type'> {
  /** The uid of its PersistentVolume. */
  readonly volume?: string;
  /** The name of that volume's claim. */
  readonly claim?: string;
}

export interface NodeCount {
  readonly at: number;
  readonly count: number;
}

/** A machine's place in the node pool. */
export interface PoolMembership {
  readonly phase: PoolMachinePhase;
  readonly revision: number;
  /** Whether the pool has a newer revision, and so replaces this machine. */
  readonly isOutdated: boolean;
}

/** Returns the provider's view, if a world with these machines has one. */
export const providerIn = (
  machines: ReadonlyMap<string, { readonly provider?: ProviderView }>,
): ProviderView | undefined => machines.get('control-plane')?.provider;

const hourMs = 3_600_000;

/** Returns the hours for which nodes existed in a period, summed over all nodes. */
export function nodeHoursIn(counts: readonly NodeCount[], from: number, until: number): number {
  let sum = 0;
  for (const [index, { at, count }] of counts.entries()) {
    const end = Math.min(until, counts[index + 1]?.at ?? until);
    sum += count * Math.max(0, end - Math.max(from, at));
  }
  return sum / hourMs;
}

/** Returns a disk's size as a claim would ask for it: `10Gi`. */
export const diskSizeText = (bytes: number): string =>
  bytes % 2 ** 30 === 0 ? `${bytes / 2 ** 30}Gi` : `${Math.ceil(bytes / 2 ** 20)}Mi`;

export const nodeHoursText = (hours: number): string => hours.toFixed(hours < 10 ? 2 : 1);
