/** Reads what the stand-ins have reported about their assumptions. */
import type { Pod } from '../api/types.gen.ts';
import type { Assumptions } from '../lib/assumptions.ts';
import type { ClusterState } from './cluster-state.ts';

const none: readonly Assumptions[] = [];

/**
 * Returns the assumptions of a Pod's stand-ins, in the order of their first start. A container that
 * has not started has none, and one that has exited keeps its last.
 */
export const assumptionsOf = (cluster: ClusterState, pod: Pod): readonly Assumptions[] =>
  cluster.assumptions.get(pod.metadata.uid) ?? none;
