/** Reasons for API requests: the `because` that the trace records and the inspector's "why?" shows. */

/**
 * Every reason, with the arguments that fill its `{}` placeholders. The page translates a reason by
 * its key. Keys are part of the history hash (see `formatReason`): to reword what users read, edit
 * the page's dictionaries, not the key.
 */
export interface ReasonArguments {
  // Workloads
  '{} has a template without a ReplicaSet': [deployment: string];
  'scale {} from {} to {}': [replicaSet: string, from: number, to: number];
  '{} is revision {}': [replicaSet: string, revision: string];
  '{} keeps {} old ReplicaSets': [deployment: string, limit: number];
  '{}: {} updated, {} available of {}': [
    deployment: string,
    updated: number | undefined,
    available: number | undefined,
    desired: number,
  ];
  '{} wants {} replicas': [owner: string, replicas: number];
  '{} wants {} replicas, not {}': [owner: string, replicas: number, actual: number];
  '{} has {} Pods, {} of them ready': [owner: string, pods: number, ready: number];
  '{} adopts {}: its selector matches': [owner: string, object: string];
  '{} releases {}: its labels no longer match': [owner: string, object: string];
  '{} keeps {} old revisions': [owner: string, limit: number];
  '{} has a template that its history does not know': [owner: string];
  '{} is used again': [revision: string];
  '{} has no Pod of {}': [node: string, daemonSet: string];
  '{} failed': [pod: string];
  '{} is gone': [node: string];
  '{} has two': [node: string];
  '{} will not have it': [node: string];
  '{} is of an old template of {}': [pod: string, owner: string];
  '{} of {} Pods of {} are ready': [ready: number, desired: number, owner: string];
  '{} says when {} may go': [statefulSet: string, claim: string];
  '{} claims a volume': [pod: string];
  '{} lost its identity': [pod: string];
  '{} wants {} Pods': [job: string, pods: number];
  '{} wants {} Pods at a time': [job: string, pods: number];
  '{} Pods of {} are active': [pods: number, job: string];
  '{} is suspended': [job: string];
  '{} is counted': [pod: string];
  '{} has ended': [name: string];
  '{} has ended: {}': [job: string, reason: string];
  'the Job of {} is no more': [pod: string];
  '{} ended {} s ago': [job: string, seconds: number];
  '{} Jobs of {} are active': [jobs: number, cronJob: string];
  'the schedule of {} says {}': [cronJob: string, schedule: string];
  '{} keeps {} such Jobs': [cronJob: string, limit: number];
  '{} replaces it': [job: string];
  'what {} found': [autoscaler: string];
  '{} of at least {} Pods of {} are healthy': [healthy: number, desired: number, budget: string];
  '{} was to be evicted and still runs': [pod: string];
  'more than {} Pods have ended': [threshold: number];
  '{} is being deleted and was never bound': [pod: string];
  '{} is being deleted and {} is out of service': [pod: string, node: string];
  'the node of {} is no more': [pod: string];
  // Scheduling and nodes
  '{} is the best node for {}': [node: string, pod: string];
  'no node will do for {}': [pod: string];
  '{} has a higher priority and needs {}': [pod: string, node: string];
  '{} is to run where {} is': [pod: string, volume: string];
  '{} is to run on {}': [pod: string, node: string];
  '{} has no Pod network yet': [node: string];
  'there are {} nodes': [nodes: number];
  'no sign of life from {} for {} s': [node: string, seconds: number];
  '{} is not ready, and so its Pods are not': [node: string];
  '{} is ready again': [node: string];
  'no node is ready, so the Pods of {} may stay': [node: string];
  '{} has become {}': [node: string, taint: string];
  '{} is no longer {}': [node: string, taint: string];
  '{} is now {}': [node: string, taint: string];
  '{} is {}: Pods that do not tolerate it must go': [node: string, taint: string];
  '{} tolerates the taints of {} no longer': [pod: string, node: string];
  'the hollow node {} started': [node: string];
  'the hollow node {} reports the status of its Pod': [node: string];
  'the kubelet started': [];
  'the kubelet synced the Pod': [];
  'the kubelet knows better whether the Pod is ready': [];
  'the Pod is to end': [];
  'all containers have stopped': [];
  'five minutes have passed': [];
  'the node changed': [];
  'the kubelet enlarged the file system': [];
  'a static Pod has no mirror': [];
  'the static Pod has its mirror': [];
  'its static Pod is gone': [];
  'which Node is mine?': [];
  'where my VTEP is': [];
  'publish node address': [];
  'publish Pod address': [];
  'Pods need addresses': [];
  'the operator installs Calico': [];
  'replicas follow the size of the cluster': [];
  'Pods can talk now': [];
  // The node pool
  'the node pool wants {} nodes in {}': [nodes: number, zone: string];
  '{} is older than revision {} of the node pool': [node: string, revision: number];
  '{} is ready to replace {}': [node: string, old: string];
  'the node pool drains {}': [node: string];
  'the node pool has chosen the nodes to remove': [];
  '{} of {} nodes of the pool are ready': [ready: number, desired: number];
  '{} is a machine of the node pool': [node: string];
  'the machine of {} is powered off': [node: string];
  'the machine of {} is about to be deleted': [node: string];
  'the provider has no machine {}': [node: string];
  'the provider keeps the node pool {}': [pool: string];
  // Cluster autoscaler
  '{} needs a new node: {} grows from {} to {}': [
    pod: string,
    zone: string,
    from: number,
    to: number,
  ];
  '{} is unneeded at {}%': [node: string, utilization: number];
  '{} has been unneeded for long enough': [node: string];
  '{} stays after all': [node: string];
  'the autoscaler removes the unneeded node {}': [node: string];
  '{} is drained: the pool shrinks to {}': [nodes: string, size: number];
  '{} did not start: the pool shrinks to {}': [nodes: string, size: number];
  'the autoscaler reports its decisions': [];
  // Services
  'the Service {} is gone': [service: string];
  'the Pods behind {} changed': [service: string];
  'no Pod is behind {}': [service: string];
  '{} Pods are behind {}': [pods: number, service: string];
  '{} does not fit its Service': [ip: string];
  '{} needs this slice no more': [service: string];
  'the Endpoints {} were written by hand': [endpoints: string];
  'the Endpoints that {} mirrors have changed': [slice: string];
  '{} mirrors nothing any more': [slice: string];
  '{}/{} takes {}': [namespace: string, service: string, ip: string];
  'nobody has {} any more': [ip: string];
  'the range {} must not go while it is used': [range: string];
  'nobody has an address out of {} any more': [range: string];
  '{} is answered at {}': [ingress: string, addresses: string];
  // Storage
  '{} has an ephemeral volume {}': [pod: string, volume: string];
  '{} needs a volume on {}': [claim: string, node: string];
  '{} is to make a volume for {}': [provisioner: string, claim: string];
  '{} does for {}': [volume: string, claim: string];
  '{} is {}': [name: string, phase: string];
  '{} is the default class': [storageClass: string];
  '{} is to be protected': [name: string];
  'a Pod uses {}': [claim: string];
  'no Pod uses {}': [claim: string];
  'nobody uses {} any more': [name: string];
  '{} needs {} on {}': [pod: string, volume: string, node: string];
  '{} is attached to {}': [volume: string, node: string];
  '{} is not attached to {}': [volume: string, node: string];
  'no Pod on {} uses {} any more': [node: string, volume: string];
  '{} is out of service, so {} is detached by force': [node: string, volume: string];
  '{} has not unmounted {} in six minutes': [node: string, volume: string];
  '{} must be detached before this object goes': [volume: string];
  '{} is attached nowhere': [volume: string];
  '{} needs a disk in {}': [claim: string, zone: string];
  'the reclaim policy of {} is {}': [volume: string, policy: string];
  '{} asks for {}': [claim: string, size: string];
  'the disk of {} has grown to {}': [claim: string, size: string];
  'the claim of {} has another volume': [volume: string];
  'the claim of {} is gone, and its policy is Delete': [volume: string];
  // Owners, namespaces, accounts
  'its owner {} {} is gone': [kind: string, name: string];
  'its owner {} {} waits for its end': [kind: string, name: string];
  'an owner is gone, others are left': [];
  'its owners and dependents wait in a circle': [];
  'its dependents are gone': [];
  'its dependents are on their own': [];
  'the namespace {} is being deleted': [namespace: string];
  'what is left of {}': [namespace: string];
  'nothing is left in {}': [namespace: string];
  '{} is created in {}': [kind: string, namespace: string];
  'namespace {} has no default service account': [namespace: string];
  'namespace {} has no root CA': [namespace: string];
  'somebody changed the root CA of {}': [namespace: string];
  'service account {} is not there': [account: string];
  'service account {} has no token in {}': [account: string, secret: string];
  '{} needs a token': [controller: string];
  '{} works under a name of its own': [controller: string];
  'quota {} is counted': [quota: string];
  'the roles that {} is the sum of have changed': [role: string];
  "may {} have a kubelet's certificate?": [user: string];
  '{} is approved': [request: string];
  '{} may have it': [user: string];
  '{} is old': [request: string];
  'the token has expired': [];
  'the bootstrap tokens have changed': [];
  // API server
  'the API server keeps what every cluster has': [];
  'leader election of {}': [component: string];
  'the definition {} is being deleted': [definition: string];
  'its group is the community’s own': [];
  'its names have been accepted': [];
  'names go to the first who asks': [];
  'its resources go first': [];
  'some of its resources are still there': [];
  'none of its resources is left': [];
  // Commands
  '{} {} is in the files no more': [apiVersion: string, name: string];
  'kubeadm init: add-ons': [];
  'the provider installs it in every cluster': [];
  'its load balancer must be deleted before it': [];
  'its load balancer is deleted': [];
  'kubeadm init: mark-control-plane': [];
  'kubeadm init: admin.conf may do all': [];
  'kubeadm init: {}': [phase: string];
  'a machine wants to join': [];
  '{} asks for its certificate': [node: string];
  'kubeadm: which runtime the node has': [];
  'kubeadm upgrade': [];
  'kubeadm token create': [];
  'kubeadm token delete': [];
  'the rig has one Node': [];
  // Federation
  'policy {} selects {}': [policy: string, template: string];
  '{} is propagated to {}': [object: string, cluster: string];
  '{} is no longer propagated': [object: string];
  'the members report on {}': [object: string];
  '{} is a member cluster': [cluster: string];
  // Users' programs give no reason, so the observer adds this one
  'its watch reported {} {} {}': [type: string, kind: string, name: string];
  // Not translated: a command line, or a message of the Kubernetes API
  '{}': [text: string];
  '{}: {}': [name: string, message: string];
}

/** A key followed by its arguments: `['{} wants {} replicas', 'web', 3]`. */
export type Reason = {
  [Key in keyof ReasonArguments]: readonly [Key, ...ReasonArguments[Key]];
}[keyof ReasonArguments];

/** Returns the key with its arguments filled in, or '' without a reason. The trace hashes this text. */
export function formatReason(reason: Reason | undefined): string {
  if (reason === undefined) return '';
  const key = reason[0];
  let text = '';
  let from = 0;
  for (let at = key.indexOf('{}'), index = 1; at >= 0; at = key.indexOf('{}', from)) {
    text += `${key.slice(from, at)}${reason[index++]}`;
    from = at + 2;
  }
  return text + key.slice(from);
}
