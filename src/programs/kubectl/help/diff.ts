import * as flag from './flags.ts';
import type { Help } from './types.ts';

export const diffHelp = {
  name: 'diff',
  short: 'Show what applying a manifest would change',
  details: [
    'Lines with - are in the cluster now, and lines with + would replace them. The exit code is 0 without differences, 1 with differences, and higher after an error.',
    'kubectl compares YAML with "diff -u -N". To use another program, put its command line into KUBECTL_EXTERNAL_DIFF.',
  ],
  examples: [
    ['Check a file before you apply it', 'kubectl diff -f web.yaml'],
    [
      'Check the output of another command',
      "sed 's/replicas: 2/replicas: 5/' web.yaml | kubectl diff -f -",
    ],
  ],
  usage: 'kubectl diff -f FILENAME [options]',
  flags: {
    ...flag.fileFlags,
    concurrency: {
      type: 'int',
      default: 1,
      usage: 'How many objects to compare at the same time.',
    },
    'field-manager': { ...flag.fieldManager, default: 'kubectl-client-side-apply' },
    'force-conflicts': flag.forceConflicts,
    prune: {
      type: 'boolean',
      default: false,
      usage: 'Also show what "apply --prune" would delete. -l narrows that down.',
    },
    'prune-allowlist': flag.pruneAllowlist,
    selector: flag.selector,
    'server-side': flag.serverSide,
    'show-managed-fields': flag.showManagedFields,
    'show-secrets': {
      type: 'boolean',
      default: false,
      since: 'diffShowsSecrets',
      usage: 'Print the values of Secrets instead of ***.',
    },
  },
} as const satisfies Help;
