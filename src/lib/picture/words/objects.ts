import { phrasesOf } from '../phrase.ts';

export interface ObjectsWords {
  title: [];
  laptop: [];
  cluster: [];
  file: [];
  apiServer: [];
  readsYaml: [];
  checksFields: [];
  invalidYaml: [];
  errorInLine: [line: string];
  error: [];
  unknownField: [];
  invalidValue: [];
  notApplied: [];
  nothing: [];
  notCreated: [];
  starting: [];
  deleting: [];
  readyPods: [ready: number, all: number];
  inNamespace: [name: string];
  typeOfObject: [];
  identity: [];
  wanted: [];
  eachPod: [];
  selects: [];
  uses: [];
  owns: [];
  unreadable: [file: string];
  refused: [file: string];
  created: [object: string];
  deleted: [object: string];
  changed: [actor: string, field: string, object: string];
  updated: [field: string, object: string];
  podsAdded: [owner: string, count: number];
  podsRemoved: [owner: string, count: number];
}

export const say = phrasesOf<ObjectsWords>('objects');
