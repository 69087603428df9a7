/** The files of a kubelet's identity: its kubeconfig, and the client certificate that it renews. */
import { formatTime } from '../../kernel/calendar.ts';
import { writeKubeconfig } from './kubeconfig.ts';

export const credentialPaths = {
  bootstrap: '/etc/kubernetes/bootstrap-kubelet.conf',
  kubeconfig: '/etc/kubernetes/kubelet.conf',
  folder: '/var/lib/kubelet/pki',
  current: '/var/lib/kubelet/pki/kubelet-client-current.pem',
  serving: '/var/lib/kubelet/pki/kubelet-server-current.pem',
} as const;

/**
 * Returns the kubeconfig of a kubelet that renews its certificate.
 * @param authority the CA, as PEM.
 */
export const kubeletKubeconfig = (server: string, authority: string): string =>
  writeKubeconfig({
    clusterName: 'default-cluster',
    contextName: 'default-context',
    userName: 'default-auth',
    namespace: 'default',
    server,
    authority,
    certificateFile: credentialPaths.current,
  });

/** Replaces a kubeconfig's embedded certificate with a reference to the kubelet's current one. */
export const withCertificateFile = (kubeconfig: string): string =>
  kubeconfig
    .replace(/client-certificate-data: \S+/, `client-certificate: ${credentialPaths.current}`)
    .replace(/client-key-data: \S+/, `client-key: ${credentialPaths.current}`);

/** Returns the path of a kubelet certificate issued at this time. */
export const certificateFileOf = (clock: number, use: 'client' | 'server' = 'client'): string =>
  `${credentialPaths.folder}/kubelet-${use}-${formatTime(clock).slice(0, 19).replaceAll(/[:T]/g, '-')}.pem`;
