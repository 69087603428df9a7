import type { FormKeys } from '../subject.ts';

export const files: FormKeys = {
  fields: [
    ...['files', 'lines', 'kinds', 'size', 'mode', 'mounts', 'image'],
    ...['static-pods', 'all-static-pods', 'mirror-pods'],
    ...['containerd', 'kubelet', 'firewalld', 'haproxy', 'enabled', 'packages', 'images', 'errors'],
    ...['swap', 'forwarding', 'br_netfilter', 'selinux', 'ports', 'apparmor', 'hostname'],
    ...['at-boot', 'required', 'kubeadm', 'phases', 'node', 'taints', 'address'],
  ],
  defaultFields: ['lines', 'mounts', 'static-pods'],
  paths: [],
  moments: [
    ...['created', 'changed', 'removed', 'started', 'stopped', 'service', 'setting'],
    ...['installed', 'rebooted', 'kubeadm', 'node'],
  ],
};
