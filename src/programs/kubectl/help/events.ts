import * as flag from './flags.ts';
import type { Help } from './types.ts';

export const eventsHelp = {
  name: 'events',
  short: 'List recent Events, oldest first',
  details: [
    'Components report what they did, and what failed, as Events. The cluster normally keeps them for one hour.',
  ],
  examples: [
    ['See what happened in this namespace', 'kubectl events'],
    ['See the whole cluster', 'kubectl events -A'],
    ['Show only problems', 'kubectl events --types=Warning'],
    ['Follow one object', 'kubectl events --for=deployment/web -w'],
    ['Print all fields', 'kubectl events -o yaml'],
  ],
  usage:
    'kubectl events [(-o|--output=)json|yaml|kyaml|name|go-template|go-template-file|template|templatefile|jsonpath|jsonpath-as-json|jsonpath-file] [--for TYPE/NAME] [--watch] [--types=Normal,Warning] [options]',
  before: {
    kyamlOutput: {
      usage:
        'kubectl events [(-o|--output=)json|yaml|name|go-template|go-template-file|template|templatefile|jsonpath|jsonpath-as-json|jsonpath-file] [--for TYPE/NAME] [--watch] [--types=Normal,Warning] [options]',
    },
  },
  flags: {
    ...flag.printFlags,
    'all-namespaces': flag.allNamespaces,
    'chunk-size': flag.chunkSize,
    for: {
      type: 'string',
      default: '',
      usage: 'Show only the Events of one object, given as TYPE/NAME.',
    },
    'no-headers': flag.noHeaders,
    types: { type: 'list', default: [], usage: 'Show only these types: Normal, Warning.' },
    watch: {
      short: 'w',
      type: 'boolean',
      default: false,
      usage: 'Keep running, and print new Events.',
    },
  },
} as const satisfies Help;
