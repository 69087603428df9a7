import * as flag from './flags.ts';
import type { Help } from './types.ts';

export const topHelp = {
  name: 'top',
  short: 'Show how much CPU and memory is in use',
  details: [
    'The numbers are recent measurements, not requests or limits. They come from metrics-server, which must be installed. Autoscalers use the same numbers, and no history is kept.',
  ],
  usage: 'kubectl top [flags] [options]',
  flags: {},
  children: {
    node: {
      name: 'node',
      aliases: ['nodes', 'no'],
      short: 'Show the CPU and memory use of nodes',
      details: [
        "1000m is one CPU core. The percentages refer to the node's allocatable resources.",
      ],
      examples: [
        ['Compare all nodes', 'kubectl top node'],
        ['Show one', 'kubectl top node worker-1'],
      ],
      usage: 'kubectl top node [NAME | -l label] [options]',
      flags: {
        'no-headers': flag.noHeaders,
        selector: flag.selector,
        'show-capacity': {
          type: 'boolean',
          default: false,
          usage: "Compute the percentages from the node's whole capacity.",
        },
        'show-swap': flag.showSwap,
        'sort-by': {
          type: 'string',
          default: '',
          usage: 'Put the highest use first: cpu or memory.',
        },
        'use-protocol-buffers': flag.useProtocolBuffers,
      },
    },
    pod: {
      name: 'pod',
      aliases: ['pods', 'po'],
      short: 'Show the CPU and memory use of Pods',
      details: [
        '1000m is one CPU core. A new Pod appears only after metrics-server has measured it.',
      ],
      examples: [
        ['Show the Pods of this namespace', 'kubectl top pod'],
        ['Show those of dev', 'kubectl top pod -n dev'],
        ['Find the Pod that uses the most memory', 'kubectl top pod -A --sort-by=memory'],
        ['Show each container of a Pod', 'kubectl top pod app --containers'],
        ['Choose by label', 'kubectl top pod -l app=web'],
      ],
      usage: 'kubectl top pod [NAME | -l label] [options]',
      flags: {
        'all-namespaces': flag.allNamespaces,
        containers: { type: 'boolean', default: false, usage: 'Print a row for each container.' },
        'field-selector': flag.fieldSelector,
        'no-headers': flag.noHeaders,
        selector: flag.selector,
        'show-swap': flag.showSwap,
        'sort-by': {
          type: 'string',
          default: '',
          usage: 'Put the highest use first: cpu or memory.',
        },
        sum: { type: 'boolean', default: false, usage: 'Add a row with the totals.' },
        'use-protocol-buffers': flag.useProtocolBuffers,
      },
    },
  },
} as const satisfies Help;
