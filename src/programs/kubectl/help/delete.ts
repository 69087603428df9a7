import * as flag from './flags.ts';
import type { Help } from './types.ts';

export const deleteHelp = {
  name: 'delete',
  short: 'Delete objects',
  details: [
    'Choose them by name, by label or by manifest. The objects that they own are deleted too. A controller replaces a deleted Pod, so delete its Deployment to remove it permanently.',
    'A Pod first gets a grace period to stop, normally 30 seconds. It stays Terminating until its kubelet confirms that, which a failed node cannot do.',
    '--force skips the confirmation. The old Pod may then run at the same time as its replacement, and both may write to the same data.',
  ],
  examples: [
    ['Delete one Pod', 'kubectl delete pod app'],
    ['Delete a Deployment and a Service of the same name', 'kubectl delete deployment,service web'],
    ['Delete by label', 'kubectl delete deployments,configmaps -l app=web'],
    ['Delete the objects of a manifest', 'kubectl delete -f web.yaml'],
    ['Delete those of all files that match a pattern', "kubectl delete -f 'manifests/*.yaml'"],
    ['Delete those of a kustomization', 'kubectl delete -k overlay/'],
    [
      'Read the manifest from another command',
      'kubectl get cronjob backup -o yaml | kubectl delete -f -',
    ],
    ['Give a Pod only one second to stop', 'kubectl delete pod app --now'],
    ['Remove a Pod whose node has failed', 'kubectl delete pod app --force --grace-period=0'],
    ['Delete every Pod in dev', 'kubectl delete pods -n dev --all'],
    ['See the list and confirm first', 'kubectl delete jobs --all -i'],
  ],
  usage:
    'kubectl delete ([-f FILENAME] | [-k DIRECTORY] | TYPE [(NAME | -l label | --all)]) [options]',
  flags: {
    ...flag.fileFlags,
    all: flag.all,
    'all-namespaces': flag.allNamespaces,
    cascade: flag.cascade,
    'dry-run': flag.dryRun,
    'field-selector': flag.fieldSelector,
    force: flag.force,
    'grace-period': flag.gracePeriod,
    'ignore-not-found': {
      type: 'boolean',
      default: false,
      usage: 'Succeed even if the object does not exist. --all turns this on.',
    },
    interactive: {
      short: 'i',
      type: 'boolean',
      default: false,
      usage: 'List the objects, and ask before deleting them.',
    },
    now: { type: 'boolean', default: false, usage: 'Shorten the grace period to one second.' },
    output: {
      short: 'o',
      type: 'string',
      default: '',
      usage: 'With "name", print only TYPE/NAME for each object.',
    },
    raw: {
      type: 'string',
      default: '',
      usage: 'Send a DELETE request to this path of the API server.',
    },
    selector: flag.selector,
    timeout: flag.timeout,
    wait: { ...flag.wait, default: true },
  },
} as const satisfies Help;
