import { phrasesOf } from '../phrase.ts';

export interface PlacementWords {
  title: [];
}

export const say = phrasesOf<PlacementWords>('placement');
