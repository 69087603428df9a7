import type { FormKeys } from '../subject.ts';

export const permissions: FormKeys = {
  fields: ['rules', 'requests', 'cluster'],
  defaultFields: ['rules', 'requests', 'cluster'],
  paths: [],
  moments: ['account', 'role', 'bound', 'revoked', 'switched', 'allowed', 'forbidden'],
};
