import type { FormKeys } from '../subject.ts';

export const exchange: FormKeys = {
  fields: [
    'objects',
    'reason',
    'admission',
    'controllers',
    'scheduler',
    'kubelet',
    'watch',
    'reads',
    'mutation',
    'stage',
    'etcd',
    'image',
    'earlier',
    'previous-step',
    'lookups',
    'calls',
    'namespace',
    'body',
  ],
  defaultFields: ['objects', 'reason', 'admission', 'controllers', 'lookups', 'calls'],
  paths: ['api', 'request', 'stop'],
  moments: [],
};
