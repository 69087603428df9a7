import type { FormKeys } from '../subject.ts';

export const pod: FormKeys = {
  fields: ['address', 'pause', 'restarts', 'kubelet', 'record', 'env', 'events', 'log'],
  defaultFields: ['address', 'pause', 'restarts', 'kubelet'],
  paths: [],
  moments: [
    'exited',
    'pause-killed',
    'new-address',
    'restarted',
    'address-kept',
    'new-image',
    'deleted',
    'stopped',
    'events-read',
    'log-read',
  ],
};
