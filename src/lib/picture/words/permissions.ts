import { phrasesOf } from '../phrase.ts';

export interface PermissionsWords {
  title: [];
  wholeCluster: [];
  noBinding: [kind: string];
  throughGroup: [group: string];
  token: [];
  noToken: [];
  request: [];
  requestFrom: [program: string];
  requestBy: [account: string];
  forAccount: [account: string];
  question: [];
  allowed: [];
  allowedByRbac: [];
  forbidden: [];
  through: [binding: string];
  noRule: [];
  refusedBy: [plugin: string];
  reads: [];
  accountCreated: [name: string];
  roleWritten: [name: string];
  bound: [name: string];
  revoked: [name: string];
  switched: [name: string];
  wasAllowed: [action: string];
  wasForbidden: [action: string];
}

export const say = phrasesOf<PermissionsWords>('permissions');
