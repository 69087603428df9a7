import type { Help } from './types.ts';

export const explainHelp = {
  name: 'explain',
  short: 'Look up the fields of a resource type',
  details: [
    'Give a type, and add field names with dots to go deeper. The texts come from the API server, so they match its version and cover custom resources. "kubectl api-resources" lists the types.',
  ],
  examples: [
    ["Show a type's top-level fields", 'kubectl explain deployment'],
    ['Read about one field', 'kubectl explain pod.spec.containers.livenessProbe'],
    ['Show the names of all fields below one', 'kubectl explain ingress.spec --recursive'],
    [
      'Stop after two levels',
      'kubectl explain pod.spec -R --max-depth=2',
      { since: 'explainMaxDepth' },
    ],
    ['Choose the API version', 'kubectl explain hpa --api-version=autoscaling/v2'],
    ['Use the older layout', 'kubectl explain service --output=plaintext-openapiv2'],
  ],
  usage:
    'kubectl explain TYPE [--recursive=FALSE|TRUE] [--api-version=api-version-group] [-o|--output=plaintext|plaintext-openapiv2] [options]',
  flags: {
    'api-version': {
      type: 'string',
      default: '',
      usage: 'The version to explain, such as apps/v1.',
    },
    'max-depth': {
      type: 'int',
      default: 0,
      since: 'explainMaxDepth',
      usage: 'With --recursive, how many levels to show. 0 shows all.',
    },
    output: {
      type: 'string',
      default: 'plaintext',
      short: 'o',
      shortSince: 'explainOutputShorthand',
      usage: 'The layout: plaintext, or the older plaintext-openapiv2.',
    },
    recursive: {
      type: 'boolean',
      default: false,
      short: 'R',
      shortSince: 'explainRecursiveShorthand',
      usage: 'Show all nested fields as a tree, without their descriptions.',
    },
  },
} as const satisfies Help;
