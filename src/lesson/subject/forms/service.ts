import type { FormKeys } from '../subject.ts';

export const service: FormKeys = {
  fields: ['address', 'virtual', 'rule', 'ports', 'selector', 'count', 'node'],
  defaultFields: ['address', 'virtual', 'rule', 'ports', 'count'],
  paths: ['request', 'browser'],
  moments: ['created', 'changed', 'endpoints', 'sent', 'forwarded', 'answered', 'failed', 'ping'],
};
