import { phrasesOf } from '../phrase.ts';

/** The words that several forms use. */
export interface CommonWords {
  oldValue: [value: string];
  link: [from: string, to: string];
  possibleLink: [from: string, to: string];
  brokenLink: [from: string, to: string];
  node: [];
  deleted: [];
  added: [];
  notReady: [];
  more: [count: number];
  notCreated: [];
  alsoCreated: [];
}

export const say = phrasesOf<CommonWords>('common');
