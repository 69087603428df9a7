import { phrasesOf } from '../phrase.ts';

export interface QueuesWords {
  title: [];
  held: [];
  works: [];
  notRunning: [];
  queue: [];
  empty: [];
  more: [count: number];
  took: [];
  created: [];
  deleted: [];
  changed: [];
  bound: [];
  started: [];
  reported: [];
  containerRuns: [];
  watch: [];
  noNode: [];
}

export const say = phrasesOf<QueuesWords>('queues');
