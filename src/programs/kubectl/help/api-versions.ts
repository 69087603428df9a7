import type { Help } from './types.ts';

export const apiVersionsHelp = {
  name: 'api-versions',
  short: 'List the values of apiVersion that the cluster accepts',
  examples: [['Show each API group with its versions', 'kubectl api-versions']],
  usage: 'kubectl api-versions [options]',
  flags: {},
} as const satisfies Help;
