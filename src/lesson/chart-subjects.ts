/** The statecharts of each component and kind of object. */

/** The charts of each component, with the main one first. */
export const chartsByComponent: Readonly<Record<string, readonly string[]>> = {
  'kube-apiserver': ['api-request', 'watch-cache', 'etcd-link'],
  'kube-scheduler': ['scheduler-pod', 'leader-election', 'reflector'],
  'kube-controller-manager': ['work-queue-key', 'leader-election', 'reflector'],
  etcd: ['etcd-member'],
  kubelet: ['pod-worker', 'probe', 'node-lease', 'reflector'],
  containerd: ['container', 'sandbox', 'pull'],
  'kube-proxy': ['service-connection', 'kube-proxy-sync', 'reflector'],
  flanneld: ['flannel-peer', 'flanneld', 'reflector'],
  coredns: ['coredns', 'reflector'],
};

const nodeCharts = [
  'node-lease',
  'pod-worker',
  'work-queue-key',
  'flannel-peer',
  'service-connection',
  'tcp',
];

/** The charts of the kinds that have more than a key in a work queue. */
const chartsByKind: Readonly<Record<string, readonly string[]>> = {
  Pod: ['scheduler-pod', 'pod-worker', 'sandbox', 'pull', 'container', 'probe'],
  Service: ['service-connection', 'work-queue-key'],
  Node: nodeCharts,
  machine: nodeCharts,
};

/** Returns the charts that a subject can have. */
export function chartsOfSubject(kind: string, name: string): readonly string[] {
  if (kind === 'component') return chartsByComponent[name] ?? [];
  return chartsByKind[kind] ?? ['work-queue-key'];
}
