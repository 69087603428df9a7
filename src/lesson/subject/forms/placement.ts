import type { FormKeys } from '../subject.ts';

/** The fields that only `path: fit` draws. */
export const fitFields = [
  'verdicts',
  'scores',
  'requests',
  'memory',
  'usage',
  'priority',
  'anti-affinity',
  'strategy',
];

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
    'budget',
    'version',
    ...fitFields,
  ],
  defaultFields: ['status', 'taints', 'tolerations', 'labels'],
  paths: ['reports', 'command', 'request', 'start', 'fit', 'zones'],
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
    'unlabelled',
    'preempted',
    'refused',
    'kubelet-upgraded',
    'api-server-upgraded',
  ],
};

/** Returns the layout that a path and the fields choose. */
export function placementLayout(
  fields: ReadonlySet<string>,
  path: string | undefined,
): 'start' | 'reports' | 'fit' | 'zones' | 'cluster' | 'workers' {
  if (path === 'start' || path === 'reports' || path === 'fit' || path === 'zones') return path;
  return path || ['laptop', 'roles', 'images'].some((field) => fields.has(field))
    ? 'cluster'
    : 'workers';
}
