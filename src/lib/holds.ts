/** The inputs that hold, step and release a component, and the names of components in them. */

export interface HoldAction {
  readonly do: 'hold' | 'step' | 'release';
  /** `kube-scheduler`, `kubelet/MACHINE`, or a controller's work queue. `release` also takes `all`. */
  readonly component: string;
  /** One of the world's clusters. Without it, all of them. */
  readonly cluster?: string;
}

/** A held component, as the page and the pictures show it. */
export interface HoldView {
  readonly component: string;
  readonly cluster?: string;
  /** The machine on which it works. Absent while it runs nowhere, or has no leader. */
  readonly machine?: string;
  /** The number of items in its queue, and the keys of the first ones. */
  readonly size: number;
  readonly items: readonly string[];
  /** The item that the last step took. */
  readonly taken?: { readonly item: string; readonly at: number };
}

export const schedulerComponent = 'kube-scheduler';
export const allComponents = 'all';
const kubeletPrefix = 'kubelet/';

export const kubeletComponent = (machine: string): string => kubeletPrefix + machine;

/** Returns the machine of a kubelet, or undefined for another component. */
export const machineOfKubelet = (component: string): string | undefined =>
  component.startsWith(kubeletPrefix) ? component.slice(kubeletPrefix.length) : undefined;

export const isHoldVerb = (verb: unknown): verb is HoldAction['do'] =>
  verb === 'hold' || verb === 'step' || verb === 'release';

/** Names that are easily written for a component, but are not those of a queue. */
const notQueues = /^(kubelet|scheduler|kube-(controller-manager|apiserver|proxy)|etcd)$/;

/** Validates the fields of an untrusted action. */
export function isValidHold({
  do: verb,
  component,
  cluster,
}: Readonly<Record<string, unknown>>): boolean {
  if (typeof component !== 'string' || !/^[\w./-]{1,100}$/.test(component)) return false;
  if (notQueues.test(component) || machineOfKubelet(component) === '') return false;
  if (component === allComponents && verb !== 'release') return false;
  return cluster === undefined || (typeof cluster === 'string' && cluster.length <= 100);
}

/** Whether a kind of lesson has holds. The others earn marks, which a held cluster could falsify. */
export const allowsHolds = ({ kind }: { readonly kind?: string | undefined }): boolean =>
  kind === 'demo' || kind === 'sandbox';

/** The controller that has objects of a kind as the keys of its work queue. */
export const controllerByKind: Readonly<Record<string, string>> = {
  Deployment: 'deployment-controller',
  ReplicaSet: 'replicaset-controller',
  ReplicationController: 'replicationcontroller-controller',
  StatefulSet: 'statefulset-controller',
  DaemonSet: 'daemonset-controller',
  Job: 'job-controller',
  CronJob: 'cronjob-controller',
  Service: 'endpointslice-controller',
  PersistentVolumeClaim: 'persistentvolumeclaim-protection-controller',
  PersistentVolume: 'persistentvolume-protection-controller',
  PodDisruptionBudget: 'disruption-controller',
  ResourceQuota: 'resourcequota-controller',
  Namespace: 'namespace-controller',
  Node: 'node-lifecycle-controller',
};
