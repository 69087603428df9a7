import * as flag from './flags.ts';
import type { Help } from './types.ts';

export const apiResourcesHelp = {
  name: 'api-resources',
  short: 'List the resource types of the cluster',
  details: [
    "The table has each type's short names, and the apiVersion and kind to write in a manifest.",
  ],
  examples: [
    ['List all types', 'kubectl api-resources'],
    ['Also show the verbs, which RBAC rules use', 'kubectl api-resources -o wide'],
    ['Order the types by kind', 'kubectl api-resources --sort-by=kind'],
    ['Only types whose objects are in a namespace', 'kubectl api-resources --namespaced'],
    ['Only cluster-scoped types, such as nodes', 'kubectl api-resources --namespaced=false'],
    ['Only the API group of Deployments', 'kubectl api-resources --api-group=apps'],
    [
      "Print a group's types for a script",
      'kubectl api-resources --api-group=batch -o json',
      { since: 'apiResourcesPrintsObjects' },
    ],
  ],
  usage: 'kubectl api-resources [flags] [options]',
  flags: {
    'api-group': {
      type: 'string',
      default: '',
      usage: "Show only this API group. '' is the core group.",
    },
    cached: {
      type: 'boolean',
      default: false,
      usage: "Read kubectl's cache instead of asking the API server again.",
    },
    categories: {
      type: 'list',
      default: [],
      usage: 'Show only types in these categories, such as all.',
    },
    namespaced: {
      type: 'boolean',
      default: true,
      usage:
        'true shows only namespaced types, and false only cluster-scoped ones. Without the flag, both are shown.',
    },
    'no-headers': flag.noHeaders,
    output: {
      ...flag.output,
      formats: ['json', 'yaml', 'kyaml', 'name', 'wide'],
      before: { apiResourcesPrintsObjects: { formats: ['wide', 'name'] } },
    },
    'show-managed-fields': { ...flag.showManagedFields, since: 'apiResourcesPrintsObjects' },
    'sort-by': { type: 'string', default: '', usage: 'The column to sort by: name or kind.' },
    verbs: { type: 'list', default: [], usage: 'Show only types that have all these verbs.' },
  },
} as const satisfies Help;
