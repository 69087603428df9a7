import * as flag from './flags.ts';
import type { Help } from './types.ts';

export const labelHelp = {
  name: 'label',
  short: 'Add, change or remove labels',
  details: [
    'Selectors find objects by their labels. KEY=value adds a label, and KEY- removes it. Changing a value needs --overwrite.',
    'Keys and values have at most 63 characters: letters and digits, with - _ or . between them. A key may have a domain in front, as in example.com/team.',
  ],
  examples: [
    ['Label the Pod app', 'kubectl label pod app tier=front'],
    ['Change the value', 'kubectl label pod app tier=back --overwrite'],
    ['Remove the label', 'kubectl label pod app tier-'],
    ['Label a node, for a nodeSelector', 'kubectl label node worker-1 disk=ssd'],
    ['Label every Pod of this namespace', 'kubectl label pods --all env=dev'],
    ['Label the objects of a manifest', 'kubectl label -f web.yaml team=blue'],
    [
      'Label only if the Pod is unchanged since version 812',
      'kubectl label pod app checked=yes --resource-version=812',
    ],
  ],
  usage:
    'kubectl label [--overwrite] (-f FILENAME | TYPE NAME) KEY_1=VAL_1 ... KEY_N=VAL_N [--resource-version=version] [options]',
  flags: {
    ...flag.printFlags,
    ...flag.fileFlags,
    all: flag.all,
    'all-namespaces': flag.allNamespaces,
    'dry-run': flag.dryRun,
    'field-manager': { ...flag.fieldManager, default: 'kubectl-label' },
    'field-selector': flag.fieldSelector,
    list: { type: 'boolean', default: false, usage: "Print the object's labels." },
    local: flag.local,
    overwrite: {
      type: 'boolean',
      default: false,
      usage: 'Allow a new value for a key that the object already has.',
    },
    'resource-version': flag.resourceVersion,
    selector: flag.selector,
  },
} as const satisfies Help;
