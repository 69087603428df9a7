import { phrasesOf } from '../phrase.ts';

export interface CompareWords {
  title: [];
  none: [];
  empty: [];
  notRunning: [];
  machine: [];
  laptop: [];
  ofCluster: [name: string];
  variable: [name: string];
  changed: [before: string, now: string];
  usage: [];
  request: [];
  limit: [];
  used: [];
  hard: [];
  capacity: [];
  allocatable: [];
  target: [];
  wanted: [];
  actual: [];
  ready: [];
  count: [];
  name: [];
  version: [];
  revision: [];
  kernel: [];
  image: [];
  address: [];
  node: [];
  size: [];
  state: [];
  stored: [];
  served: [];
  failed: [];
  'mean-time': [];
  'slowest-time': [];
  git: [];
  etcd: [];
  'api-server': [];
  cluster: [];
  container: [];
  vm: [];
  registry: [];
  visitors: [];
}

export const say = phrasesOf<CompareWords>('compare');
