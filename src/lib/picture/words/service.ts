import { phrasesOf } from '../phrase.ts';

export interface ServiceWords {
  title: [];
}

export const say = phrasesOf<ServiceWords>('service');
