/** The list of invariants that hold in every world, and the watchdog that checks them. */
import { deletionsComplete, finalizersHold } from './deletions.ts';
import { endpointsMatchPods } from './endpoints.ts';
import { podsFitNodes } from './fits.ts';
import type { Invariant } from './invariant.ts';
import { leasesFresh, nodesReady } from './leases.ts';
import { namespacesExist, ownersExist } from './owners.ts';
import { nodeRanges, onePodIp, podAddresses, sandboxAddresses } from './pod-addresses.ts';
import {
  noProcessesWhenOff,
  containersStopBeforeRemoval,
  processesHaveSandboxes,
  sandboxesHavePods,
} from './processes.ts';
import {
  commitsAgree,
  commitsStay,
  leaderFound,
  leadersComplete,
  oneLeader,
  serversListed,
} from './raft.ts';
import {
  daemonSetsReady,
  deploymentsObserved,
  replicaCounts,
  statefulSetsReady,
} from './replica-counts.ts';
import type { InvariantView } from './view.ts';

export {
  type Change,
  type Invariant,
  type LivenessInvariant,
  nameOf,
  type SafetyInvariant,
} from './invariant.ts';
export { InvariantView, type WatchedWorld } from './view.ts';
export {
  type Violation,
  formatViolation,
  traceLine,
  Watchdog,
  type WatchdogOptions,
} from './watchdog.ts';

export const invariants: readonly Invariant[] = [
  sandboxAddresses,
  podAddresses,
  onePodIp,
  nodeRanges,
  replicaCounts,
  deploymentsObserved,
  statefulSetsReady,
  daemonSetsReady,
  podsFitNodes,
  endpointsMatchPods,
  finalizersHold,
  deletionsComplete,
  noProcessesWhenOff,
  containersStopBeforeRemoval,
  processesHaveSandboxes,
  sandboxesHavePods,
  ownersExist,
  namespacesExist,
  leasesFresh,
  nodesReady,
  oneLeader,
  leadersComplete,
  commitsAgree,
  commitsStay,
  leaderFound,
  serversListed,
];

/** Returns the current violations of all liveness invariants, each with its invariant's name. */
export const checkInvariants = (view: InvariantView): string[] =>
  invariants.flatMap((invariant) =>
    invariant.holds === 'settles'
      ? invariant.check(view).map((what) => `${invariant.name}: ${what}`)
      : [],
  );
