import { phrasesOf } from '../phrase.ts';

export interface LabelsWords {
  title: [];
}

export const say = phrasesOf<LabelsWords>('labels');
