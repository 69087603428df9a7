import { phrasesOf } from '../phrase.ts';

export type ActorName =
  | 'deploymentController'
  | 'replicaSetController'
  | 'garbageCollector'
  | 'scheduler'
  | 'kubelet';

export interface ReplicasWords {
  title: [];
  wanted: [];
  found: [];
  lowest: [];
  highest: [];
  stillReady: [];
  unchanged: [];
  noRollback: [];
  now: [];
  missing: [count: number];
  tooMany: [count: number];
  selector: [];
  template: [];
  counts: [];
  keeps: [];
  podsKept: [];
  owns: [];
  creates: [actor: string, count: number];
  deletes: [actor: string, count: number];
  createsSet: [];
  collectorDeletes: [];
  deletedWithOwner: [];
  refusedByQuota: [];
  refusedByServer: [];
  pods: [count: number];
  noPods: [];
  lostOwner: [];
  adopted: [];
  noOwner: [];
  notCounted: [];
  starting: [];
  onNode: [node: string];
  noNode: [];
  goneAfter: [seconds: string];
  revision: [];
  old: [];
  current: [];
  rollsBack: [];
  paused: [];
  ready: [count: number];
  readyPods: [count: number];
  overTime: [];
  fewestReady: [count: number];
  next: [];
  deploymentController: [];
  replicaSetController: [];
  garbageCollector: [];
  scheduler: [];
  kubelet: [];
  state: [state: string];
  wasCreated: [name: string];
  wasScaled: [name: string, count: number];
  templateChanged: [name: string];
  wasDeleted: [name: string];
  counted: [wanted: number, found: number];
  podsAdded: [count: number];
  podsRelabelled: [count: number];
  podsDeleted: [count: number];
  podsCollected: [count: number];
  podsAdopted: [actor: string, count: number];
  podsCreated: [actor: string, count: number];
  podsRemoved: [actor: string, count: number];
  podRefused: [];
  podsScheduled: [count: number];
  podsStarted: [count: number];
  podsStuck: [count: number];
  podsGone: [count: number];
  rolled: [count: number];
  deadlinePassed: [];
}

export const say = phrasesOf<ReplicasWords>('replicas');
