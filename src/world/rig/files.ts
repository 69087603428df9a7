/** The files on the rig's only machine: the credentials with which its programs reach the API. */
import type { FileTable } from '../../host/index.ts';
import { writeKubeconfig } from '../../k8s/client/index.ts';

/** The token that upstream's API tests use (their `auth-tokens.csv`), and its user. */
const rigToken = 'admin-token';
const owner = { name: 'admin', group: 'system:masters' };

export const rigPaths = {
  tokens: '/etc/kubernetes/auth-tokens.csv',
  kubeconfig: '/etc/kubernetes/admin.conf',
} as const;

/** @param server the API server's URL. */
export function rigFiles(server: string): FileTable {
  const kubeconfig = writeKubeconfig({
    clusterName: 'local',
    server,
    userName: 'admin',
    token: rigToken,
  });
  return {
    '/var/lib/etcd/.keep': '',
    [rigPaths.tokens]: `${rigToken},${owner.name},,"${owner.group}"\n`,
    [rigPaths.kubeconfig]: kubeconfig,
    '/root/.kube/config': kubeconfig,
  };
}
