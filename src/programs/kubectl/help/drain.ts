import * as flag from './flags.ts';
import type { Help } from './types.ts';

export const drainHelp = {
  name: 'drain',
  short: 'Cordon a node and evict its Pods',
  details: [
    'Do this before you upgrade or restart a node, and wait until it finishes. Controllers replace the Pods on other nodes. An eviction waits while it would break a PodDisruptionBudget.',
    "Static Pods and the Pods of DaemonSets stay. kubectl evicts nothing if it finds a DaemonSet's Pod, a Pod without a controller or an emptyDir volume, until you add the flag for that case.",
    'Afterwards, "kubectl uncordon" lets the node take Pods again.',
  ],
  examples: [
    ['Prepare worker-1 for maintenance', 'kubectl drain worker-1 --ignore-daemonsets'],
    [
      'Accept the loss of emptyDir data, and of Pods that nothing replaces',
      'kubectl drain worker-1 --ignore-daemonsets --delete-emptydir-data --force',
    ],
    [
      'Give each Pod two minutes to stop',
      'kubectl drain worker-1 --ignore-daemonsets --grace-period=120',
    ],
  ],
  usage: 'kubectl drain NODE [options]',
  flags: {
    'chunk-size': flag.chunkSize,
    'delete-emptydir-data': {
      type: 'boolean',
      default: false,
      usage: 'Also evict Pods with emptyDir volumes. That data is lost.',
    },
    'disable-eviction': {
      type: 'boolean',
      default: false,
      usage: 'Delete the Pods directly, which ignores PodDisruptionBudgets.',
    },
    'dry-run': flag.dryRun,
    force: {
      type: 'boolean',
      default: false,
      usage: 'Also evict Pods without a controller. Nothing replaces them.',
    },
    'grace-period': {
      type: 'int',
      default: -1,
      usage: "The seconds that each Pod gets to stop. -1 uses the Pod's own setting.",
    },
    'ignore-daemonsets': {
      type: 'boolean',
      default: false,
      usage: 'Leave the Pods of DaemonSets running, instead of failing.',
    },
    'pod-selector': { type: 'string', default: '', usage: 'Evict only Pods with these labels.' },
    selector: flag.selector,
    'skip-wait-for-delete-timeout': {
      type: 'int',
      default: 0,
      usage:
        'Do not wait for Pods whose deletion is overdue by this many seconds. 0 waits for all.',
    },
    timeout: {
      type: 'duration',
      default: '0s',
      usage: 'Fail after this time, such as 5m. 0 means no limit.',
    },
  },
} as const satisfies Help;
