import * as flag from './flags.ts';
import type { Help } from './types.ts';

export const annotateHelp = {
  name: 'annotate',
  short: 'Add, change or remove annotations',
  details: [
    'An annotation is a note on an object, for people or tools. Unlike a label, it can hold long text, and selectors do not see it.',
    'KEY=value adds an annotation, and KEY- removes it. Changing a value needs --overwrite.',
  ],
  examples: [
    ['Note who owns the Pod app', "kubectl annotate pod app owner='Team Blue'"],
    ['Change that note', "kubectl annotate pod app owner='Team Green' --overwrite"],
    ['Remove it', 'kubectl annotate pod app owner-'],
    [
      'Give the reason that "kubectl rollout history" shows',
      "kubectl annotate deployment web kubernetes.io/change-cause='new image'",
    ],
    ['Annotate the objects of a manifest', 'kubectl annotate -f web.yaml ticket=OPS-42'],
    ['Annotate every Pod of this namespace', 'kubectl annotate pods --all reviewed=yes'],
    [
      'Annotate only if the Pod is unchanged since version 812',
      'kubectl annotate pod app checked=yes --resource-version=812',
    ],
  ],
  usage:
    'kubectl annotate [--overwrite] (-f FILENAME | TYPE NAME) KEY_1=VAL_1 ... KEY_N=VAL_N [--resource-version=version] [options]',
  flags: {
    ...flag.printFlags,
    ...flag.fileFlags,
    all: flag.all,
    'all-namespaces': flag.allNamespaces,
    'dry-run': flag.dryRun,
    'field-manager': { ...flag.fieldManager, default: 'kubectl-annotate' },
    'field-selector': flag.fieldSelector,
    list: { type: 'boolean', default: false, usage: "Print the object's annotations." },
    local: flag.local,
    overwrite: {
      type: 'boolean',
      default: false,
      usage: 'Allow a new value for a key that the object already has.',
    },
    recursive: {
      ...flag.recursive,
      default: true,
      before: { annotateRecurses: { default: false } },
    },
    'resource-version': flag.resourceVersion,
    selector: flag.selector,
  },
} as const satisfies Help;
