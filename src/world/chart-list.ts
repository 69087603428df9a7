/** Every statechart of the simulation, with the component that runs it. A test checks that none is missing. */
import type { AnyStateMachine } from 'xstate';
import { serviceConnectionChart } from '../host/net/service-connection-chart.ts';
import { tcpChart } from '../host/net/tcp-chart.ts';
import { containerChart } from '../host/runtime/container-chart.ts';
import { pullChart } from '../host/runtime/pull-chart.ts';
import { sandboxChart } from '../host/runtime/sandbox-chart.ts';
import { cacherChart } from '../k8s/apiserver/cacher-chart.ts';
import { etcdLinkChart } from '../k8s/apiserver/etcd-link-chart.ts';
import { requestChart } from '../k8s/apiserver/request-chart.ts';
import { keyChart } from '../k8s/client/key-chart.ts';
import { leaderChart } from '../k8s/client/leader-chart.ts';
import { reflectorChart } from '../k8s/client/reflector-chart.ts';
import { corednsChart } from '../k8s/coredns/coredns-chart.ts';
import { memberChart } from '../k8s/etcd/member-chart.ts';
import { flanneldChart } from '../k8s/flannel/flanneld-chart.ts';
import { peerChart } from '../k8s/flannel/peer-chart.ts';
import { syncChart } from '../k8s/kube-proxy/sync-chart.ts';
import { leaseChart } from '../k8s/kubelet/lease-chart.ts';
import { podWorkerChart } from '../k8s/kubelet/pod-worker-chart.ts';
import { probeChart } from '../k8s/kubelet/probe-chart.ts';
import { schedulerPodChart } from '../k8s/scheduler/pod-chart.ts';

export interface ListedChart {
  readonly component: string;
  readonly machine: AnyStateMachine;
}

const byComponent: Readonly<Record<string, readonly { readonly machine: AnyStateMachine }[]>> = {
  'kube-apiserver': [requestChart, cacherChart, etcdLinkChart],
  etcd: [memberChart],
  'kube-scheduler': [schedulerPodChart],
  'kube-controller-manager': [keyChart],
  'client-go': [leaderChart, reflectorChart],
  kubelet: [podWorkerChart, probeChart, leaseChart],
  containerd: [sandboxChart, containerChart, pullChart],
  'kube-proxy': [serviceConnectionChart, syncChart],
  flannel: [peerChart, flanneldChart],
  coredns: [corednsChart],
  linux: [tcpChart],
};

export const charts: readonly ListedChart[] = Object.entries(byComponent).flatMap(
  ([component, list]) => list.map(({ machine }) => ({ component, machine })),
);
