import type { Subject } from './finding.ts';

/** Converts the first argument of `can` to the subject of a binding. */
export function granteeOf(user: string): Subject {
  const [, namespace, name] = /^system:serviceaccount:([^:]+):(.+)$/.exec(user) ?? [];
  if (name !== undefined) return { kind: 'ServiceAccount', name, namespace };
  return user.startsWith('group:')
    ? { kind: 'Group', name: user.slice('group:'.length) }
    : { kind: 'User', name: user };
}
