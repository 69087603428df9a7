import { gapKinds, laneMoments } from '../../../lib/picture/lane-keys.ts';
import type { FormKeys } from '../subject.ts';

const defaultFields = ['commands', 'pods', 'requests', 'gaps'];

export const lanes: FormKeys = {
  fields: [
    ...defaultFields,
    'probes',
    'containers',
    'node',
    'endpoints',
    'rules',
    'replicas',
    'ready',
    'autoscaler',
    'heartbeats',
    'etcd',
    ...gapKinds,
  ],
  defaultFields,
  closeUpFields: [...defaultFields, 'probes', 'containers', 'endpoints', 'autoscaler'],
  paths: ['recent', 'history'],
  moments: laneMoments,
};
