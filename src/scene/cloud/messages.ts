import type { DiskView, PoolMembership } from '../../worker/protocol.ts';

/** The texts of the world `cloud` in the cluster view. A list has shorter and shorter variants. */
export interface CloudMessages {
  readonly provider: readonly string[];
  readonly zone: (name: string) => string;
  readonly noNodes: string;
  readonly phases: Readonly<Record<Exclude<PoolMembership['phase'], 'Running'>, string>>;
  readonly revision: (revision: number) => string;
  readonly disk: string;
  readonly diskStates: Readonly<Record<DiskView['state'], string>>;
}
