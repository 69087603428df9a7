import type { FormKeys } from '../subject.ts';

const withFields = (defaultFields: readonly string[], others: readonly string[]): FormKeys => ({
  fields: [...defaultFields, ...others],
  defaultFields,
  paths: [],
  moments: [],
});

export const dns = withFields(['services'], ['search', 'server', 'corefile']);
export const outside = withFields(['external'], ['policy', 'sender', 'pools']);
export const routes = withFields(
  ['status'],
  ['class', 'ports', 'tls', 'received', 'allowed', 'count', 'grants'],
);
export const policy = withFields([], ['enforcer', 'port', 'dns', 'verdict']);
export const traffic = withFields(
  [],
  [
    'node',
    'image',
    'readiness',
    'liveness',
    'pre-stop',
    'grace',
    'cpu',
    'restarts',
    'times',
    'budget',
    'spread',
    'autoscaler',
    'dependencies',
    'rate',
    'load-test',
  ],
);
