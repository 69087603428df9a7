import type { FormKeys } from '../subject.ts';

export const objects: FormKeys = {
  fields: [
    'summary',
    'image',
    'labels',
    'selector',
    'ports',
    'address',
    'node',
    'pods',
    'nesting',
    'checks',
  ],
  defaultFields: ['summary', 'pods'],
  paths: ['apply'],
  moments: [
    'unreadable',
    'refused',
    'created',
    'changed',
    'applied',
    'updated',
    'deleted',
    'pods-added',
    'pods-removed',
  ],
};
