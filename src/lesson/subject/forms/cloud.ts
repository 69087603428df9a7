import type { FormKeys } from '../subject.ts';

/** The fields that `path: provider` draws. */
export const providerFields = ['control-plane', 'load-balancer', 'pool', 'disks'];

export const cloud: FormKeys = {
  fields: [
    ...providerFields,
    'claims',
    'times',
    'visitors',
    'rate',
    'node-hours',
    'hpa',
    'requests',
    'usage',
    'verdicts',
    'revisions',
    'budget',
  ],
  defaultFields: ['pool', 'disks'],
  paths: ['zones', 'provider'],
  moments: [
    'created',
    'address',
    'released',
    'scaled',
    'pending',
    'scheduled',
    'started',
    'refused',
    'evicted',
    'deleted',
    'node-requested',
    'node-ready',
    'unneeded',
    'cordoned',
    'node-removed',
    'failed',
    'not-ready',
    'tainted',
    'back',
    'provisioned',
    'attached',
    'detached',
    'resized',
    'disk-deleted',
  ],
};
