import * as flag from './flags.ts';
import type { Help } from './types.ts';

export const editHelp = {
  name: 'edit',
  short: 'Change an object in a text editor',
  details: [
    'kubectl opens the object as YAML, and sends your changes when you save and quit. The editor is $KUBE_EDITOR, or else $EDITOR, or else vi.',
    'If the API server refuses the change, kubectl keeps your version in a temporary file and prints its path. Most fields of a Pod cannot change: edit its Deployment, or give that file to "kubectl replace --force -f".',
  ],
  examples: [
    ['Edit a Deployment', 'kubectl edit deployment web'],
    ['Use nano', 'KUBE_EDITOR=nano kubectl edit service web'],
    ['Edit JSON, in a chosen API version', 'kubectl edit deployments.v1.apps/web -o json'],
    ['Also record the result for a later apply', 'kubectl edit configmap settings --save-config'],
    ['Edit a subresource', 'kubectl edit deployment web --subresource=status'],
  ],
  usage: 'kubectl edit (RESOURCE/NAME | -f FILENAME) [options]',
  flags: {
    ...flag.printFlags,
    ...flag.fileFlags,
    'field-manager': { ...flag.fieldManager, default: 'kubectl-edit' },
    'output-patch': {
      type: 'boolean',
      default: false,
      usage: 'Print the patch that kubectl makes from your changes.',
    },
    'save-config': flag.saveConfig,
    subresource: flag.subresource,
    validate: flag.validate,
    'windows-line-endings': flag.windowsLineEndings,
  },
} as const satisfies Help;
