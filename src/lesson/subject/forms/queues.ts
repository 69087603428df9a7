import type { FormKeys } from '../subject.ts';

/** The fields are components, in the order in which work passes through them. */
export const queues: FormKeys = {
  fields: [
    'deployment-controller',
    'statefulset-controller',
    'daemonset-controller',
    'job-controller',
    'replicaset-controller',
    'kube-scheduler',
    'kubelet',
    'endpointslice-controller',
  ],
  defaultFields: ['replicaset-controller', 'kube-scheduler'],
  paths: ['step', 'fill'],
  moments: [],
};
