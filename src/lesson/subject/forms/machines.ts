import type { FormKeys } from '../subject.ts';

export const machines: FormKeys = {
  fields: [
    'status',
    'system',
    'kernel',
    'hypervisor',
    'provider',
    'daemons',
    'docker',
    'waits',
    'ports',
    'reports',
    'log-calls',
    'firewall',
  ],
  defaultFields: ['status', 'daemons'],
  paths: [],
  moments: [],
};
