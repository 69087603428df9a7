import type { FormKeys } from '../subject.ts';

export const placement: FormKeys = {
  fields: [
    'laptop',
    'roles',
    'containers',
    'images',
    'restarts',
    'owners',
    'labels',
    'status',
    'taints',
    'tolerations',
    'endpoints',
    'scheduler',
  ],
  defaultFields: ['status', 'taints', 'tolerations', 'labels'],
  paths: ['reports', 'command', 'request', 'start'],
  moments: [
    'asked',
    'answered',
    'requested',
    'stored',
    'scheduled',
    'pulled',
    'started',
    'exited',
    'restarted',
    'deleted',
    'replaced',
    'removed',
    'failed',
    'silent',
    'not-ready',
    'tainted',
    'expired',
    'endpoints',
    'back',
    'ready',
    'cordoned',
    'labelled',
  ],
};

/** Returns the layout that a path and the fields choose. */
export function placementLayout(
  fields: ReadonlySet<string>,
  path: string | undefined,
): 'start' | 'reports' | 'cluster' | 'workers' {
  if (path === 'start' || path === 'reports') return path;
  return path || ['laptop', 'roles', 'images'].some((field) => fields.has(field))
    ? 'cluster'
    : 'workers';
}
