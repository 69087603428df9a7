/**
 * The phase `kubeconfig`: the files with which the control plane components, the kubelet and the
 * administrators reach the API. Follows cmd/kubeadm/app/phases/kubeconfig.
 */
import { type CertificateSubject, writeKubeconfig } from '../../../k8s/client/index.ts';
import {
  type ClusterConfiguration,
  type ControlPlaneMachine,
  serverUrlOf,
} from '../configuration.ts';
import { subjectOf, type KeyAndValidity, withKeyAndValidity } from './certificates.ts';

/** A kubeconfig that the phase writes. */
export interface KubeconfigSpec {
  /** Its name as a phase, and the base name of its file. */
  readonly name: 'admin' | 'super-admin' | 'kubelet' | 'controller-manager' | 'scheduler';
  readonly subject: (machine: ControlPlaneMachine) => CertificateSubject;
  /** Whether it uses the local API server instead of the controlPlaneEndpoint. */
  readonly isLocal: boolean;
}

/** All kubeconfigs, in the order in which they are written. */
export const kubeconfigs: readonly KubeconfigSpec[] = [
  {
    name: 'admin',
    subject: () => subjectOf('kubernetes-admin', 'kubeadm:cluster-admins'),
    isLocal: false,
  },
  {
    name: 'super-admin',
    subject: () => subjectOf('kubernetes-super-admin', 'system:masters'),
    isLocal: false,
  },
  {
    name: 'kubelet',
    subject: ({ node }) => subjectOf(`system:node:${node}`, 'system:nodes'),
    isLocal: true,
  },
  {
    name: 'controller-manager',
    subject: () => subjectOf('system:kube-controller-manager'),
    isLocal: true,
  },
  { name: 'scheduler', subject: () => subjectOf('system:kube-scheduler'), isLocal: true },
];

export const kubeconfigPath = (name: string): string => `/etc/kubernetes/${name}.conf`;

/** Returns the server URL for a kubeconfig. */
export function serverOf(
  cluster: ClusterConfiguration,
  machine: ControlPlaneMachine,
  { isLocal }: Pick<KubeconfigSpec, 'isLocal'>,
): string {
  return serverUrlOf(isLocal ? {} : cluster, machine);
}

/** Returns the text of a kubeconfig. `authority` is the CA's certificate. */
export function kubeconfigText(
  cluster: ClusterConfiguration,
  machine: ControlPlaneMachine,
  { subject, isLocal }: Pick<KubeconfigSpec, 'subject' | 'isLocal'>,
  signing?: { readonly authority: string; readonly issued: KeyAndValidity },
): string {
  const user = subject(machine);

  return writeKubeconfig({
    release: cluster.kubeadmRelease,
    clusterName: cluster.clusterName,
    server: serverOf(cluster, machine, { isLocal }),
    userName: user.commonName,
    subject: signing === undefined ? user : withKeyAndValidity(user, signing.issued),
    ...(signing === undefined
      ? {}
      : { authority: signing.authority, privateKey: signing.issued.privateKey }),
  });
}
