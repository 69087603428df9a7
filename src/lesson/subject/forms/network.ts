import type { FormKeys } from '../subject.ts';

const withFields = (
  defaultFields: readonly string[],
  others: readonly string[],
  moments: readonly string[],
): FormKeys => ({
  fields: [...defaultFields, ...others],
  defaultFields,
  paths: [],
  moments,
});

export const dns = withFields(
  ['services'],
  ['search', 'server', 'corefile'],
  ['changed', 'sent', 'searched', 'answered', 'failed'],
);
export const outside = withFields(
  ['external'],
  ['policy', 'sender', 'pools'],
  ['changed', 'sent', 'forwarded', 'answered', 'failed'],
);
export const routes = withFields(
  ['status'],
  ['class', 'ports', 'tls', 'received', 'allowed', 'count', 'grants'],
  ['changed', 'sent', 'matched', 'forwarded', 'answered', 'failed'],
);
export const policy = withFields(
  [],
  ['enforcer', 'port', 'dns', 'verdict'],
  ['sent', 'answered', 'failed'],
);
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
  ['changed', 'failed', 'endpoints'],
);
