/** The flags of kube-scheduler (cmd/kube-scheduler/app/options). */
import { componentFlags } from '../client/command-line.ts';
import { electionFlags, servingFlags } from '../client/flag-groups.ts';

export const schedulerFlags = componentFlags('kube-scheduler', {
  simulated: `bool leader-elect profiling=false
duration leader-elect-lease-duration=15s leader-elect-renew-deadline=10s
duration leader-elect-retry-period=2s
float kube-api-qps
int kube-api-burst secure-port
ip bind-address
text authentication-kubeconfig authorization-kubeconfig config kubeconfig
text leader-elect-resource-lock=leases leader-elect-resource-name
text leader-elect-resource-namespace=kube-system`,
  notSimulated: `${servingFlags}
${electionFlags}
duration pod-max-in-unschedulable-pods-duration
text write-config-to`,
});

const delegated = 'failed to get delegated authentication kubeconfig';

/** The flags that name a file which must exist at start-up. */
export const schedulerFiles: readonly string[] = [
  `authentication-kubeconfig: ${delegated}: ${delegated}`,
  'tls-cert-file',
  'tls-private-key-file',
  'client-ca-file: unable to load client CA provider',
  'authorization-kubeconfig: failed to get delegated authorization kubeconfig',
];
