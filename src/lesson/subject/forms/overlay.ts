import type { FormKeys } from '../subject.ts';

export const overlay: FormKeys = {
  fields: ['ttl'],
  defaultFields: ['ttl'],
  paths: [],
  moments: ['sent', 'wrapped', 'wire', 'unwrapped', 'arrived', 'dropped'],
};
