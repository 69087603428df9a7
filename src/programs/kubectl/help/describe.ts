import * as flag from './flags.ts';
import type { Help } from './types.ts';

export const describeHelp = {
  name: 'describe',
  short: "Show an object's settings, state and Events",
  details: [
    'Start here when something does not work: the Events at the end often name the cause.',
    'If no object has the exact name, kubectl shows all whose names start with it. "kubectl api-resources" lists the types.',
  ],
  examples: [
    ['Find out why a Pod is not running', 'kubectl describe pod app'],
    ["See a node's taints, conditions and Pods", 'kubectl describe node/worker-1'],
    ['Describe the objects of a manifest', 'kubectl describe -f web.yaml'],
    ['Describe every Service', 'kubectl describe services'],
    [
      'Choose Pods by label, and include their Events',
      'kubectl describe pods -l app=web --show-events',
    ],
    ['Choose the Pods whose names start with web', 'kubectl describe pods web'],
  ],
  usage: 'kubectl describe (-f FILENAME | TYPE [NAME_PREFIX | -l label] | TYPE/NAME) [options]',
  flags: {
    ...flag.fileFlags,
    'all-namespaces': flag.allNamespaces,
    'chunk-size': flag.chunkSize,
    selector: flag.selector,
    'show-events': {
      type: 'boolean',
      default: true,
      before: { describeOmitsEvents: { usage: 'Include the Events.' } },
      usage:
        'Include the Events. For several objects or the start of a name, they are shown only if you give this flag.',
    },
  },
} as const satisfies Help;
