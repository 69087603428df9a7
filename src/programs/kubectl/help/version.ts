import type { Help } from './types.ts';

export const versionHelp = {
  name: 'version',
  short: 'Show the versions of kubectl and the API server',
  details: ['They should differ by at most one minor release.'],
  examples: [
    ['Show both', 'kubectl version'],
    ['Check kubectl without a cluster', 'kubectl version --client'],
  ],
  usage: 'kubectl version [flags] [options]',
  flags: {
    client: { type: 'boolean', default: false, usage: 'Do not ask the API server.' },
    output: {
      short: 'o',
      type: 'string',
      default: '',
      usage: 'Print all build details, as yaml or json.',
    },
  },
} as const satisfies Help;
