/** The texts of the diagram "API request". */
import type { Admission, Authorization } from '../../../worker/protocol.ts';
import { earlierOptions } from '../earlier.ts';

export const messages = {
  title: 'API request',
  empty:
    'Run a kubectl command to see its request here. With --as, it runs as another user or a ServiceAccount.',
  options: earlierOptions('Earlier requests', (steps) => `−${steps}`),
  stages: {
    authentication: 'Authentication',
    authorization: 'Authorization',
    admission: 'Admission',
  },
  inNamespace: (namespace: string) => `in ${namespace}`,
  methods: {
    certificate: 'client certificate',
    'service-account': 'ServiceAccount token',
    token: 'bearer token',
    none: 'no credentials',
  },
  rejected: 'The API server cannot identify the caller.',
  actsAs: 'acts as',
  groups: 'groups',
  notReached: 'not reached',
  allowed: 'allowed',
  denied: 'denied',
  /** Returns the reason for a decision; empty if the binding that allows it says it all. */
  decision({ isAllowed, by, grants }: Authorization): string {
    if (by === 'masters') return 'The group system:masters may do everything.';
    if (by === 'other') return 'An authorizer other than RBAC allows it.';
    if (by === 'impersonation') return 'The caller may not act as that user.';
    if (isAllowed) return '';
    return grants.length > 0
      ? 'No binding of this user allows it:'
      : 'No binding gives this user a role that allows it.';
  },
  onlyIn: (namespace: string) => `applies only in the namespace ${namespace}`,
  missing: 'does not exist',
  noMatch: 'does not match',
  moreRules: (count: number) => (count === 1 ? '1 more rule' : `${count} more rules`),
  moreGrants: (count: number) =>
    count === 1
      ? '1 other binding does not allow it either.'
      : `${count} other bindings, such as the defaults for all users, do not allow it either.`,
  noAdmission: 'no plugin ran',
  readsSkip: 'reads skip it',
  admitted: 'admitted',
  refused: 'refused',
  changed: 'changed',
  passed: ({ passed, changes, refusedBy }: Admission) =>
    `${passed} ${changes.length > 0 || refusedBy ? 'other ' : ''}${passed === 1 ? 'plugin' : 'plugins'} accepted it unchanged.`,
  effects: { stored: 'saved in etcd', 'dry-run': 'dry run: nothing is saved', none: '' },
  review: (isAllowed: boolean) => `Only a question. The answer: ${isAllowed ? 'yes' : 'no'}`,
};
