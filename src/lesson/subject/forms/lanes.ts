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
    'heartbeats',
    'etcd',
    ...gapKinds,
  ],
  defaultFields,
  paths: ['recent', 'history'],
  moments: laneMoments,
};
