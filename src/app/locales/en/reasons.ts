/** The reasons for API writes in English. */
import type { ReasonDictionary } from '../reasons.ts';

const count = (number: number, noun: string): string =>
  `${number} ${noun}${number === 1 ? '' : 's'}`;

export const messages: ReasonDictionary = {
  // Workloads
  '{} has a template without a ReplicaSet': (deployment) =>
    `${deployment} has a template without a ReplicaSet`,
  'scale {} from {} to {}': (replicaSet, from, to) => `scale ${replicaSet} from ${from} to ${to}`,
  '{} is revision {}': (replicaSet, revision) => `${replicaSet} is revision ${revision}`,
  '{} keeps {} old ReplicaSets': (deployment, limit) =>
    `${deployment} keeps ${limit} old ReplicaSets`,
  '{}: {} updated, {} available of {}': (deployment, updated = 0, available = 0, desired) =>
    `${deployment}: ${updated} updated, ${available} available of ${desired}`,
  '{} wants {} replicas': (owner, replicas) => `${owner} wants ${count(replicas, 'replica')}`,
  '{} wants {} replicas, not {}': (owner, replicas, actual) =>
    `${owner} wants ${count(replicas, 'replica')}, not ${actual}`,
  '{} has {} Pods, {} of them ready': (owner, pods, ready) =>
    `${owner} has ${pods} Pods, ${ready} of them ready`,
  '{} adopts {}: its selector matches': (owner, object) =>
    `${owner} adopts ${object}: its selector matches`,
  '{} releases {}: its labels no longer match': (owner, object) =>
    `${owner} releases ${object}: its labels no longer match`,
  '{} keeps {} old revisions': (owner, limit) => `${owner} keeps ${limit} old revisions`,
  '{} has a template that its history does not know': (owner) => `${owner} has a new Pod template`,
  '{} is used again': (revision) => `${revision} is used again`,
  '{} has no Pod of {}': (node, daemonSet) => `${node} has no Pod of ${daemonSet}`,
  '{} failed': (pod) => `${pod} failed`,
  '{} is gone': (node) => `${node} is gone`,
  '{} has two': (node) => `${node} has two of these Pods`,
  '{} will not have it': (node) => `it should not run on ${node}`,
  '{} is of an old template of {}': (pod, owner) => `${pod} uses an old Pod template of ${owner}`,
  '{} of {} Pods of {} are ready': (ready, desired, owner) =>
    `${ready} of ${desired} Pods of ${owner} are ready`,
  '{} says when {} may go': (statefulSet, claim) =>
    `${statefulSet} decides when ${claim} is deleted`,
  '{} claims a volume': (pod) => `${pod} claims a volume`,
  '{} lost its identity': (pod) => `${pod} lost its identity`,
  '{} wants {} Pods': (job, pods) => `${job} wants ${count(pods, 'Pod')}`,
  '{} wants {} Pods at a time': (job, pods) => `${job} wants ${count(pods, 'Pod')} at a time`,
  '{} Pods of {} are active': (pods, job) => `${pods} Pods of ${job} are active`,
  '{} is suspended': (job) => `${job} is suspended`,
  '{} is counted': (pod) => `${pod} is counted`,
  '{} has ended': (name) => `${name} has ended`,
  '{} has ended: {}': (job, reason) => `${job} has ended: ${reason}`,
  'the Job of {} is no more': (pod) => `the Job of ${pod} was deleted`,
  '{} ended {} s ago': (job, seconds) => `${job} ended ${seconds} s ago`,
  '{} Jobs of {} are active': (jobs, cronJob) => `${jobs} Jobs of ${cronJob} are active`,
  'the schedule of {} says {}': (cronJob, schedule) =>
    `the schedule of ${cronJob} says ${schedule}`,
  '{} keeps {} such Jobs': (cronJob, limit) => `${cronJob} keeps ${limit} such Jobs`,
  '{} replaces it': (job) => `${job} replaces it`,
  'what {} found': (autoscaler) => `the latest measurements of ${autoscaler}`,
  '{} of at least {} Pods of {} are healthy': (healthy, desired, budget) =>
    `${healthy} of at least ${desired} Pods of ${budget} are healthy`,
  '{} was to be evicted and still runs': (pod) => `${pod} was to be evicted and still runs`,
  'more than {} Pods have ended': (threshold) => `more than ${threshold} Pods have ended`,
  '{} is being deleted and was never bound': (pod) => `${pod} is being deleted and was never bound`,
  '{} is being deleted and {} is out of service': (pod, node) =>
    `${pod} is being deleted and ${node} is out of service`,
  'the node of {} is no more': (pod) => `the node of ${pod} no longer exists`,
  // Scheduling and nodes
  '{} is the best node for {}': (node, pod) => `${node} is the best node for ${pod}`,
  'no node will do for {}': (pod) => `no node fits ${pod}`,
  '{} has a higher priority and needs {}': (pod, node) =>
    `${pod} has a higher priority and needs ${node}`,
  '{} is to run where {} is': (pod, volume) => `${pod} is to run where ${volume} is`,
  '{} is to run on {}': (pod, node) => `${pod} is to run on ${node}`,
  '{} has no Pod network yet': (node) => `${node} has no Pod network yet`,
  'there are {} nodes': (nodes) => `there are ${nodes} nodes`,
  'no sign of life from {} for {} s': (node, seconds) =>
    `no heartbeat from ${node} for ${seconds} seconds`,
  '{} is not ready, and so its Pods are not': (node) =>
    `${node} is not ready, and so its Pods are not`,
  '{} is ready again': (node) => `${node} is ready again`,
  'no node is ready, so the Pods of {} may stay': (node) =>
    `no node is ready, so the Pods of ${node} are not evicted`,
  '{} has become {}': (node, taint) => `${node} has become ${taint}`,
  '{} is no longer {}': (node, taint) => `${node} is no longer ${taint}`,
  '{} is now {}': (node, taint) => `${node} is now ${taint}`,
  '{} is {}: Pods that do not tolerate it must go': (node, taint) =>
    `${node} is ${taint}: Pods without a toleration are evicted`,
  '{} tolerates the taints of {} no longer': (pod, node) =>
    `${pod} cannot tolerate the taints of ${node} any longer`,
  'the hollow node {} started': (node) => `the hollow node ${node} started`,
  'the hollow node {} reports the status of its Pod': (node) =>
    `the hollow node ${node} reports the Pod’s status; no container runs`,
  'the kubelet started': () => 'the kubelet started',
  'the kubelet synced the Pod': () => 'the kubelet synced the Pod',
  'the kubelet knows better whether the Pod is ready': () =>
    'the kubelet corrects the readiness of the Pod',
  'the Pod is to end': () => 'the Pod is terminating',
  'all containers have stopped': () => 'all containers have stopped',
  'five minutes have passed': () => 'the kubelet reports its status every five minutes',
  'the kubelet enlarged the file system': () => 'the kubelet enlarged the file system',
  'the node changed': () => 'the node changed',
  'a static Pod has no mirror': () => 'a static Pod has no mirror Pod',
  'the static Pod has its mirror': () => 'the static Pod has its mirror Pod',
  'its static Pod is gone': () => 'its static Pod is gone',
  'which Node is mine?': () => 'it looks up its own Node',
  'publish node address': () =>
    'it publishes the address through which the node’s Pods are reached',
  'where my VTEP is': () => 'it publishes the node’s VXLAN endpoint (VTEP)',
  'publish Pod address': () =>
    'it publishes the Pod’s address for the NetworkPolicies on all nodes',
  'Pods need addresses': () => 'Pods need a range of addresses',
  'the operator installs Calico': () => 'the operator installs Calico',
  'replicas follow the size of the cluster': () =>
    'the number of replicas follows the number of nodes and cores',
  'Pods can talk now': () => 'the Pod network is ready',
  // The node pool
  'the node pool wants {} nodes in {}': (nodes, zone) =>
    `the node pool's size in ${zone} is ${nodes}`,
  '{} is older than revision {} of the node pool': (node, revision) =>
    `${node} is older than revision ${revision} of the node pool`,
  '{} is ready to replace {}': (node, old) =>
    `the node pool replaces ${old}, and the new node ${node} is Ready`,
  'the node pool drains {}': (node) => `the node pool drains ${node} before it deletes the machine`,
  'the node pool has chosen the nodes to remove': () =>
    'the node pool has chosen the nodes to remove',
  '{} of {} nodes of the pool are ready': (ready, desired) =>
    `the node pool wants ${desired} nodes and has ${ready} that are Ready`,
  '{} is a machine of the node pool': (node) => `${node} is a machine of the node pool`,
  'the machine of {} is powered off': (node) =>
    `the provider found the machine of ${node} powered off`,
  'the machine of {} is about to be deleted': (node) =>
    `${node} is drained, and must leave the load balancers before its machine is deleted`,
  'the provider has no machine {}': (node) => `the provider has no machine named ${node}`,
  'the provider keeps the node pool {}': (pool) =>
    `the provider keeps the NodePool ${pool} and its definition in the cluster`,
  // Cluster autoscaler
  '{} needs a new node: {} grows from {} to {}': (pod, zone, from, to) =>
    `the Pod ${pod} fits no node, but would fit a new one, so ${zone} grows from ${from} to ${to}`,
  '{} is unneeded at {}%': (node, utilization) =>
    `${node} is unneeded, since its Pods request only ${utilization}% of it and would fit elsewhere`,
  '{} has been unneeded for long enough': (node) =>
    `${node} has been unneeded for long enough, and is drained`,
  '{} stays after all': (node) => `${node} is no longer to be removed`,
  'the autoscaler removes the unneeded node {}': (node) =>
    `the unneeded node ${node} is being removed`,
  '{} is drained: the pool shrinks to {}': (nodes, size) =>
    `no Pod needs ${nodes} any more, so the pool shrinks to ${size}`,
  '{} did not start: the pool shrinks to {}': (nodes, size) =>
    `${nodes} did not become ready in 15 minutes, so the pool shrinks to ${size}`,
  'the autoscaler reports its decisions': () => 'the cluster autoscaler reports its decisions',
  // Services
  'the Service {} is gone': (service) => `the Service ${service} is gone`,
  'the Pods behind {} changed': (service) => `the Pods behind ${service} changed`,
  'no Pod is behind {}': (service) => `no Pod is behind ${service}`,
  '{} Pods are behind {}': (pods, service) =>
    `${count(pods, 'Pod')} ${pods === 1 ? 'is' : 'are'} behind ${service}`,
  '{} does not fit its Service': (ip) => `${ip} does not match its Service`,
  '{} needs this slice no more': (service) => `${service} no longer needs this EndpointSlice`,
  'the Endpoints {} were written by hand': (endpoints) =>
    `the Endpoints ${endpoints} were written by hand`,
  'the Endpoints that {} mirrors have changed': (slice) =>
    `the Endpoints that ${slice} mirrors have changed`,
  '{} mirrors nothing any more': (slice) => `${slice} mirrors nothing any more`,
  '{}/{} takes {}': (namespace, service, ip) => `${namespace}/${service} takes ${ip}`,
  'nobody has {} any more': (ip) => `${ip} is no longer in use`,
  'the range {} must not go while it is used': (range) =>
    `the range ${range} cannot be deleted while it is in use`,
  'nobody has an address out of {} any more': (range) => `no address from ${range} is in use`,
  '{} is answered at {}': (ingress, addresses) => `${ingress} is reachable at ${addresses}`,
  // Storage
  '{} has an ephemeral volume {}': (pod, volume) => `${pod} has an ephemeral volume ${volume}`,
  '{} needs a volume on {}': (claim, node) => `${claim} needs a volume on ${node}`,
  '{} is to make a volume for {}': (provisioner, claim) =>
    `${provisioner} will provision a volume for ${claim}`,
  '{} does for {}': (volume, claim) => `${volume} satisfies ${claim}`,
  '{} is {}': (name, phase) => `${name} is ${phase}`,
  '{} is the default class': (storageClass) => `${storageClass} is the default class`,
  '{} is to be protected': (name) => `${name} must not be deleted while it is in use`,
  'a Pod uses {}': (claim) => `a Pod uses ${claim}`,
  'no Pod uses {}': (claim) => `no Pod uses ${claim}`,
  'nobody uses {} any more': (name) => `${name} is no longer in use`,
  '{} needs {} on {}': (pod, volume, node) => `${pod} needs the volume ${volume} on ${node}`,
  '{} is attached to {}': (volume, node) => `${volume} is attached to ${node}`,
  '{} is not attached to {}': (volume, node) => `${volume} is no longer attached to ${node}`,
  'no Pod on {} uses {} any more': (node, volume) =>
    `no Pod on ${node} uses ${volume} any more, and it is not mounted there`,
  '{} is out of service, so {} is detached by force': (node, volume) =>
    `${node} has the taint out-of-service, so ${volume} is detached by force`,
  '{} has not unmounted {} in six minutes': (node, volume) =>
    `${node} is not Ready and has not unmounted ${volume} in six minutes, so it is detached by force`,
  '{} must be detached before this object goes': (volume) =>
    `this object must stay until ${volume} is detached`,
  '{} is attached nowhere': (volume) => `${volume} is not attached to any node`,
  '{} needs a disk in {}': (claim, zone) => `${claim} needs a disk in ${zone}`,
  'the reclaim policy of {} is {}': (volume, policy) =>
    `the reclaim policy of ${volume} is ${policy}`,
  '{} asks for {}': (claim, size) => `${claim} requests ${size}`,
  'the disk of {} has grown to {}': (claim, size) => `the disk of ${claim} has grown to ${size}`,
  'the claim of {} has another volume': (volume) => `the claim of ${volume} has another volume`,
  'the claim of {} is gone, and its policy is Delete': (volume) =>
    `the claim of ${volume} is gone, and its policy is Delete`,
  // Owners, namespaces, accounts
  'its owner {} {} is gone': (kind, name) => `its owner ${kind} ${name} is gone`,
  'its owner {} {} waits for its end': (kind, name) =>
    `its owner ${kind} ${name} is waiting for its deletion`,
  'an owner is gone, others are left': () => 'an owner is gone, others are left',
  'its owners and dependents wait in a circle': () =>
    'its owners and dependents wait for each other',
  'its dependents are gone': () => 'its dependents are gone',
  'its dependents are on their own': () => 'its dependents are orphaned',
  'the namespace {} is being deleted': (namespace) => `the namespace ${namespace} is being deleted`,
  'what is left of {}': (namespace) => `objects remain in ${namespace}`,
  'nothing is left in {}': (namespace) => `nothing is left in ${namespace}`,
  '{} is created in {}': (kind, namespace) => `${kind} is created in ${namespace}`,
  'namespace {} has no default service account': (namespace) =>
    `namespace ${namespace} has no default service account`,
  'namespace {} has no root CA': (namespace) => `namespace ${namespace} has no root CA`,
  'somebody changed the root CA of {}': (namespace) => `the root CA of ${namespace} was changed`,
  'service account {} is not there': (account) => `service account ${account} is not there`,
  'service account {} has no token in {}': (account, secret) =>
    `service account ${account} has no token in ${secret}`,
  '{} needs a token': (controller) => `${controller} needs a token`,
  '{} works under a name of its own': (controller) => `${controller} uses its own service account`,
  'quota {} is counted': (quota) => `quota ${quota} is counted`,
  'the roles that {} is the sum of have changed': (role) =>
    `the roles that ${role} aggregates have changed`,
  "may {} have a kubelet's certificate?": (user) =>
    `it checks whether ${user} may get a kubelet certificate`,
  '{} is approved': (request) => `${request} is approved`,
  '{} may have it': (user) => `${user} is allowed this certificate`,
  '{} is old': (request) => `${request} is old`,
  'the token has expired': () => 'the token has expired',
  'the bootstrap tokens have changed': () => 'the bootstrap tokens have changed',
  // API server
  'the API server keeps what every cluster has': () =>
    'the API server maintains the default objects',
  'leader election of {}': (component) => `leader election of ${component}`,
  'the definition {} is being deleted': (definition) =>
    `the definition ${definition} is being deleted`,
  'its group is the community’s own': () => 'its API group is reserved for the Kubernetes project',
  'its names have been accepted': () => 'its names have been accepted',
  'names go to the first who asks': () => 'a name belongs to the first definition that requests it',
  'its resources go first': () => 'its resources are deleted first',
  'some of its resources are still there': () => 'some of its resources are still there',
  'none of its resources is left': () => 'none of its resources is left',
  // Commands
  '{} {} is in the files no more': (apiVersion, name) =>
    `${apiVersion} ${name} is no longer in the manifests`,
  'the provider installs it in every cluster': () => 'the provider installs it in every cluster',
  'its load balancer must be deleted before it': () =>
    'its load balancer must be deleted before it',
  'its load balancer is deleted': () => 'its load balancer is deleted',
  'kubeadm init: add-ons': () => 'kubeadm init: add-ons',
  'kubeadm init: mark-control-plane': () => 'kubeadm init: mark-control-plane',
  'kubeadm init: admin.conf may do all': () => 'kubeadm init: admin.conf gets full access',
  'kubeadm init: {}': (phase) => `kubeadm init: ${phase}`,
  'a machine wants to join': () => 'a machine wants to join',
  '{} asks for its certificate': (node) => `${node} asks for its certificate`,
  'kubeadm: which runtime the node has': () => 'kubeadm: which runtime the node has',
  'kubeadm upgrade': () => 'kubeadm upgrade',
  'kubeadm token create': () => 'kubeadm token create',
  'kubeadm token delete': () => 'kubeadm token delete',
  'the rig has one Node': () => 'the rig has one Node',
  // Federation
  'policy {} selects {}': (policy, name) => `policy ${policy} selects ${name}`,
  '{} is propagated to {}': (name, cluster) => `${name} is propagated to ${cluster}`,
  '{} is no longer propagated': (name) => `${name} is no longer propagated`,
  'the members report on {}': (name) => `the member clusters report the status of ${name}`,
  'its watch reported {} {} {}': (type, kind, name) =>
    `just before, its watch reported ${type} for the ${kind} ${name}`,
  '{} is a member cluster': (name) => `${name} is a member cluster`,
  // Not translated: a command line, or a message of the Kubernetes API
  '{}': (text) => text,
  '{}: {}': (name, message) => `${name}: ${message}`,
};
