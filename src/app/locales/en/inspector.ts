/** The text of the inspector; loaded with it. */
import { messages as programs } from './acting-program.ts';

export const messages = {
  usedBy: 'Used by',
  showValues: 'Show the values',
  hideValues: 'Hide the values',
  madeIt: 'created it',
  ...programs,
  changedByWebhook: (name: string) => `The webhook ${name} changed it before it was stored.`,
  changedIt: 'changed it',
  deletedIt: 'deleted it',
  assumedAbout: (image: string) => `What is assumed about ${image}`,
  gone: 'This object no longer exists.',
  actions: 'Actions',
  openInEditor: 'Open in the editor',
  hollowNode:
    'The control plane treats it like any other node: it renews its Lease and reports the status of its Pods. But no container runs on it, so ssh, logs and exec are not possible.',
  hollowPod:
    'This Pod is on a hollow node, which has no machine. The node reports its status, but no container runs, so logs and exec are not possible.',
  usage: 'CPU and memory usage',
  cpu: 'CPU',
  memory: 'Memory',
  request: 'request',
  limit: 'limit',
  noRequest: 'no request',
  noLimit: 'no limit',
  usesNow: 'uses now',
  notRunning: 'is not running',
  notMeasured: 'has no usage on a hollow node',
  throttled: ': at its CPU limit',
  waiting: ': the node is busy',
  podsOnNode: 'Pods on this node',
};
