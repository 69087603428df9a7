import { phrasesOf } from '../phrase.ts';

export interface ObjectsWords {
  title: [];
}

export const say = phrasesOf<ObjectsWords>('objects');
