import type { Wording } from '../../../lib/picture/phrase.ts';
import type { PermissionsWords } from '../../../lib/picture/words/permissions.ts';

export const messages: Wording<PermissionsWords> = {
  title: 'Permissions',
  wholeCluster: 'Whole cluster',
  noBinding: (kind) => `no ${kind}`,
  throughGroup: (group) => `for the group ${group}`,
  token: 'token',
  noToken: 'no token',
  request: 'request',
  requestBy: (account) => `request as ${account}`,
  forAccount: (account) => `for ${account}`,
  requestFrom: (program) => `request from ${program}`,
  question: 'auth can-i',
  allowed: '✓ allowed',
  allowedByRbac: '✓ allowed by RBAC',
  forbidden: '✕ Forbidden',
  noRule: 'no rule allows it',
  refusedBy: (plugin) => `✕ admission: ${plugin}`,
  reads: 'reads',
  accountCreated: (name) => `The ServiceAccount ${name} was created.`,
  roleWritten: (name) => `The role ${name} lists what is allowed.`,
  bound: (name) => `The binding ${name} grants its role.`,
  revoked: (name) => `The binding ${name} no longer grants its role to this account.`,
  switched: (name) => `A new Pod uses the ServiceAccount ${name}.`,
  wasAllowed: (action) => `The API server allowed "${action}".`,
  wasForbidden: (action) => `The API server refused "${action}".`,
};
