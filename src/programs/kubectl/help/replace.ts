import * as flag from './flags.ts';
import type { Help } from './types.ts';

export const replaceHelp = {
  name: 'replace',
  short: 'Overwrite an object with a complete manifest',
  details: [
    'The object must exist, and loses the fields that the manifest leaves out. "kubectl get -o yaml" gives you a complete manifest to start from.',
  ],
  examples: [
    ['Overwrite the objects of a file', 'kubectl replace -f web.yaml'],
    [
      'Read the manifest from another command',
      'kubectl create configmap settings --from-literal=MODE=fast --dry-run=client -o yaml | kubectl replace -f -',
    ],
    [
      'Fetch an object, change its text, and send it back',
      'kubectl get configmap settings -o yaml | sed s/fast/safe/ | kubectl replace -f -',
    ],
    [
      'Delete a Pod and create it again, to change an immutable field',
      'kubectl replace -f pod.yaml --force',
    ],
  ],
  usage: 'kubectl replace -f FILENAME [options]',
  flags: {
    ...flag.printFlags,
    ...flag.fileFlags,
    ...flag.createFlags,
    cascade: flag.cascade,
    'field-manager': { ...flag.fieldManager, default: 'kubectl-replace' },
    force: {
      type: 'boolean',
      default: false,
      usage: 'Delete the object and create it again. This can change immutable fields.',
    },
    'grace-period': flag.gracePeriod,
    raw: {
      type: 'string',
      default: '',
      usage: 'PUT the file unchanged to this path of the API server.',
    },
    subresource: flag.subresource,
    timeout: flag.timeout,
    wait: flag.wait,
  },
} as const satisfies Help;
