import { phrasesOf } from '../phrase.ts';

export interface PodWords {
  title: [];
}

export const say = phrasesOf<PodWords>('pod');
