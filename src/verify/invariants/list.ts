/** The invariants that hold in every cluster with nodes. */
import { deletionsComplete, finalizersHold } from './deletions.ts';
import { diskDataKept, disksFollowClaims, oneDiskWriter } from './disks.ts';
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
  oneDiskWriter,
  diskDataKept,
  disksFollowClaims,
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
