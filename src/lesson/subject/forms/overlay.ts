import type { FormKeys } from '../subject.ts';

export const overlay: FormKeys = {
  fields: ['ttl', 'protocol'],
  defaultFields: ['ttl', 'protocol'],
  paths: [],
  moments: ['sent', 'wrapped', 'wire', 'unwrapped', 'arrived', 'dropped'],
};
