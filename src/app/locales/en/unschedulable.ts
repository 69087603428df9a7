/** The reasons why the scheduler found no node, in plain words. */

export const messages = {
  unboundClaim: 'its PersistentVolumeClaim is missing or not bound',
  nodes: (count: number, cause: string): string =>
    `${count} ${count === 1 ? 'node has' : 'nodes have'} ${cause}`,
  comma: ', ',
  causes: {
    cpu: 'too little unreserved CPU',
    memory: 'too little unreserved memory',
    pods: 'too many Pods already',
    controlPlane: 'the control plane taint',
    notReady: 'the status NotReady',
    taint: 'a taint that the Pod does not tolerate',
    cordoned: 'been cordoned',
    labels: 'labels that do not match the Pod’s node selector or affinity',
    port: 'the Pod’s host port in use',
    antiAffinity: 'a Pod that its anti-affinity excludes',
    affinity: 'no Pod that its affinity requires',
    spread: 'no room within its topology spread constraints',
    volume: 'no usable volume',
  },
};
