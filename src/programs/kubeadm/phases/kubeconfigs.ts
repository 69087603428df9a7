/**
 * The phase `kubeconfig`: with these files the parts of a control plane, its kubelet and its
 * administrators reach the API. Follows cmd/kubeadm/app/phases/kubeconfig.
 */
import { type CertificateSubject, writeKubeconfig } from '../../../k8s/client/index.ts';
import {
  type ClusterConfiguration,
  type ControlPlaneMachine,
  serverUrlOf,
} from '../configuration.ts';
import { called, type Seal, sealed } from './certificates.ts';

/** One file of the phase. */
export interface KubeconfigSpec {
  /** As a phase's name; the file is called so, too. */
  readonly name: 'admin' | 'super-admin' | 'kubelet' | 'controller-manager' | 'scheduler';
  readonly subject: (machine: ControlPlaneMachine) => CertificateSubject;
  /** It speaks with the API server of its own machine, whatever endpoint the cluster has. */
  readonly isLocal: boolean;
}

/** All of them, in the order in which they are written. */
export const kubeconfigs: readonly KubeconfigSpec[] = [
  {
    name: 'admin',
    subject: () => called('kubernetes-admin', 'kubeadm:cluster-admins'),
    isLocal: false,
  },
  {
    name: 'super-admin',
    subject: () => called('kubernetes-super-admin', 'system:masters'),
    isLocal: false,
  },
  {
    name: 'kubelet',
    subject: ({ node }) => called(`system:node:${node}`, 'system:nodes'),
    isLocal: true,
  },
  {
    name: 'controller-manager',
    subject: () => called('system:kube-controller-manager'),
    isLocal: true,
  },
  { name: 'scheduler', subject: () => called('system:kube-scheduler'), isLocal: true },
];

export const kubeconfigPath = (name: string): string => `/etc/kubernetes/${name}.conf`;

/** Whom it asks. */
export function serverOf(
  cluster: ClusterConfiguration,
  machine: ControlPlaneMachine,
  { isLocal }: Pick<KubeconfigSpec, 'isLocal'>,
): string {
  const { controlPlaneEndpoint: _, ...alone } = cluster;
  return serverUrlOf(isLocal ? alone : cluster, machine);
}

/** The text of one. @param authority the CA's certificate. */
export function kubeconfigText(
  cluster: ClusterConfiguration,
  machine: ControlPlaneMachine,
  { subject, isLocal }: Pick<KubeconfigSpec, 'subject' | 'isLocal'>,
  seal?: { readonly authority: string; readonly seal: Seal },
): string {
  const who = subject(machine);

  return writeKubeconfig({
    clusterName: cluster.clusterName,
    server: serverOf(cluster, machine, { isLocal }),
    userName: who.commonName,
    subject: seal === undefined ? who : sealed(who, seal.seal),
    ...(seal === undefined ? {} : { authority: seal.authority }),
  });
}
