import type { FormKeys } from '../subject.ts';

/** The entries that `path: devices` can draw. Each is both a field and a moment. */
const entries = [
  'packet',
  'pod-route',
  'arp',
  'route',
  'neighbour',
  'fdb',
  'outer',
  'rules',
  'masquerade',
  'conntrack',
  'reply',
  'drop',
];

export const tunnelFields: readonly string[] = ['ttl', 'protocol'];

export const overlay: FormKeys = {
  fields: [...tunnelFields, 'index', 'direction', 'chain', 'earlier', ...entries],
  defaultFields: tunnelFields,
  paths: ['tunnel', 'devices'],
  moments: ['sent', 'wrapped', 'wire', 'unwrapped', 'arrived', 'dropped', ...entries],
};
