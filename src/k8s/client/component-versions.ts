/** The releases that make up a cluster of kubeadm 1.33.1, and its network. */
export const versions = {
  kubernetes: 'v1.33.1',
  etcd: '3.5.21-0',
  coredns: 'v1.12.0',
  pause: '3.10',
  flannel: 'v0.28.9',
  flannelCni: 'v1.9.1-flannel3',
} as const;
