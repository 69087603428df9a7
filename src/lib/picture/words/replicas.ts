import { phrasesOf } from '../phrase.ts';

export interface ReplicasWords {
  title: [];
}

export const say = phrasesOf<ReplicasWords>('replicas');
