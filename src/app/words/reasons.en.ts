/**
 * Plain English for the simulation's `because` texts. The texts themselves are part of the history's
 * hash and cannot change, so they are reworded for display.
 */
import { createRewording } from './rewording.ts';

export const plainReasons: Readonly<Record<string, string>> = {
  // Workloads
  '{} has a template that its history does not know': '{} has a new Pod template',
  '{} will not have it': 'it should not run on {}',
  '{} has two': '{} has two of these Pods',
  '{} is of an old template of {}': '{} uses an old Pod template of {}',
  '{} says when {} may go': '{} decides when {} is deleted',
  'the Job of {} is no more': 'the Job of {} was deleted',
  'what {} found': 'the latest measurements of {}',
  // Scheduling and nodes
  'no node will do for {}': 'no node fits {}',
  'no sign of life from {} for {} s': 'no heartbeat from {} for {} seconds',
  '{} is {}: Pods that do not tolerate it must go':
    '{} is {}: Pods without a toleration are evicted',
  '{} tolerates the taints of {} no longer': '{} cannot tolerate the taints of {} any longer',
  'the Pod is to end': 'the Pod is terminating',
  'five minutes have passed': 'the kubelet reports its status every five minutes',
  'a static Pod has no mirror': 'a static Pod has no mirror Pod',
  'the static Pod has its mirror': 'the static Pod has its mirror Pod',
  'which Node is mine?': 'it looks up its own Node',
  'where my VTEP is': 'it publishes the node’s VXLAN endpoint (VTEP)',
  'Pods can talk now': 'the Pod network is ready',
  // Services
  '{} does not fit its Service': '{} does not match its Service',
  '{} needs this slice no more': '{} no longer needs this EndpointSlice',
  'nobody has {} any more': '{} is no longer in use',
  'the range {} must not go while it is used': 'the range {} cannot be deleted while it is in use',
  'nobody has an address out of {} any more': 'no address from {} is in use',
  '{} is answered at {}': '{} is reachable at {}',
  // Storage
  '{} is to make a volume for {}': '{} will provision a volume for {}',
  '{} does for {}': '{} satisfies {}',
  '{} is to be protected': '{} must not be deleted while it is in use',
  'nobody uses {} any more': '{} is no longer in use',
  // Owners, namespaces, accounts
  'its owner {} {} waits for its end': 'its owner {} {} is waiting for its deletion',
  'its owners and dependents wait in a circle': 'its owners and dependents wait for each other',
  'its dependents are on their own': 'its dependents are orphaned',
  'what is left of {}': 'objects remain in {}',
  'somebody changed the root CA of {}': 'the root CA of {} was changed',
  '{} works under a name of its own': '{} uses its own service account',
  'the roles that {} is the sum of have changed': 'the roles that {} aggregates have changed',
  "may {} have a kubelet's certificate?": 'it checks whether {} may get a kubelet certificate',
  '{} may have it': '{} is allowed this certificate',
  // The API server and commands
  'the API server keeps what every cluster has': 'the API server maintains the default objects',
  'its group is the community’s own': 'its API group is reserved for the Kubernetes project',
  'names go to the first who asks': 'a name belongs to the first definition that requests it',
  'its resources go first': 'its resources are deleted first',
  '{} {} is in the files no more': '{} {} is no longer in the manifests',
  'kubeadm init: admin.conf may do all': 'kubeadm init: admin.conf gets full access',
};

const reword = createRewording(plainReasons);

/** Rewords a `because` text in plain English. A text that is already plain is returned unchanged. */
export const reasonInEnglish = (because: string): string =>
  reword(because)
    .replace(/ wants 1 (replica|Pod)s\b/, ' wants 1 $1')
    .replace(/^1 Pods are /, '1 Pod is ');
