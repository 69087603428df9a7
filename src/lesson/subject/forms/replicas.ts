import type { FormKeys } from '../subject.ts';

export const replicasMoments = [
  'applied',
  'scaled',
  'template',
  'deployment-deleted',
  'replicaset-deleted',
  'replicaset-created',
  'replicaset-scaled',
  'added',
  'deleted',
  'relabelled',
  'adopted',
  'gap',
  'surplus',
  'refused',
  'created',
  'removed',
  'collected',
  'scheduled',
  'started',
  'stuck',
  'rolled',
  'deadline',
] as const;

export const replicas: FormKeys = {
  fields: [
    'replicaset',
    'deployment',
    'selector',
    'labels',
    'image',
    'node',
    'controller',
    'revisions',
    'rollout',
  ],
  defaultFields: ['replicaset', 'selector', 'controller', 'revisions', 'rollout'],
  paths: [],
  moments: replicasMoments,
};
