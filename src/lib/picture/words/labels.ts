import { phrasesOf } from '../phrase.ts';

export interface LabelsWords {
  title: [];
  selector: [];
  and: [];
  added: [];
  none: [];
  everyPod: [];
  noPods: [];
  noLabels: [];
  absent: [key: string];
  selected: [];
  newSelected: [];
  notSelected: [];
  stillRuns: [];
  selectedOf: [count: number, total: number];
  owner: [name: string];
  noOwner: [];
  selectorSet: [selector: string];
  relabelled: [count: number];
  matched: [count: number, total: number];
  deleted: [count: number];
}

export const say = phrasesOf<LabelsWords>('labels');
