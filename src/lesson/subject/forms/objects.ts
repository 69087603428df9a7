import type { FormKeys } from '../subject.ts';

export const objects: FormKeys = {
  fields: ['summary', 'image', 'labels', 'selector', 'ports', 'address', 'node', 'pods', 'nesting'],
  defaultFields: ['summary', 'pods'],
  paths: ['apply'],
  moments: [
    'unreadable',
    'refused',
    'created',
    'changed',
    'applied',
    'deleted',
    'pods-added',
    'pods-removed',
  ],
};
