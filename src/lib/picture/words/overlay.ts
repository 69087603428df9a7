import { phrasesOf } from '../phrase.ts';

export interface OverlayWords {
  title: [];
}

export const say = phrasesOf<OverlayWords>('overlay');
