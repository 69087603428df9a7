import type { FormKeys } from '../subject.ts';

export const trust: FormKeys = {
  fields: ['issuer', 'expiry', 'names', 'authorization'],
  defaultFields: ['issuer', 'expiry', 'names'],
  paths: ['issue', 'request'],
  moments: [
    ...['key', 'request', 'submitted', 'approved', 'signed', 'saved', 'context', 'deleted'],
    ...['authenticated', 'unauthorized', 'allowed', 'forbidden'],
  ],
};
