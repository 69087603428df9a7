/**
 * The flags of kube-controller-manager (cmd/kube-controller-manager/app/options).
 *
 * Simplified (Authentication and authorization): The controller manager and the scheduler serve only
 * health checks. The files with which they would authenticate other requests only have to exist.
 */
import { componentFlags } from '../client/command-line.ts';
import { electionFlags, servingFlags } from '../client/flag-groups.ts';

export const controllerManagerFlags = componentFlags('kube-controller-manager', {
  simulated: `bool allocate-node-cidrs enable-garbage-collector leader-elect profiling=false
bool disable-force-detach-on-timeout use-service-account-credentials
duration cluster-signing-duration horizontal-pod-autoscaler-downscale-stabilization
duration horizontal-pod-autoscaler-sync-period leader-elect-lease-duration=15s
duration leader-elect-renew-deadline=10s leader-elect-retry-period=2s node-monitor-grace-period
duration node-monitor-period
float horizontal-pod-autoscaler-tolerance=0.1 kube-api-qps node-eviction-rate=0.1
int kube-api-burst node-cidr-mask-size node-cidr-mask-size-ipv4 secure-port
int terminated-pod-gc-threshold
ip bind-address
list controllers
text authentication-kubeconfig authorization-kubeconfig client-ca-file cluster-cidr cluster-name
text cluster-signing-cert-file cluster-signing-key-file kubeconfig
text leader-elect-resource-lock=leases leader-elect-resource-name
text leader-elect-resource-namespace=kube-system requestheader-client-ca-file root-ca-file
text service-account-private-key-file service-cluster-ip-range`,
  notSimulated: `${servingFlags}
${electionFlags}
bool allow-untagged-cloud configure-cloud-routes disable-attach-detach-reconcile-sync
bool enable-dynamic-provisioning enable-hostpath-provisioner
bool enable-leader-migration
duration attach-detach-reconcile-sync-period controller-start-interval
duration endpoint-updates-batch-period endpointslice-updates-batch-period
duration horizontal-pod-autoscaler-cpu-initialization-period
duration horizontal-pod-autoscaler-initial-readiness-delay
duration legacy-service-account-token-clean-up-period min-resync-period
duration mirroring-endpointslice-updates-batch-period namespace-sync-period
duration node-startup-grace-period pvclaimbinder-sync-period resource-quota-sync-period
duration route-reconciliation-period
float secondary-node-eviction-rate unhealthy-zone-threshold
int concurrent-cron-job-syncs concurrent-daemonset-syncs concurrent-deployment-syncs
int concurrent-endpoint-syncs concurrent-ephemeralvolume-syncs concurrent-gc-syncs
int concurrent-horizontal-pod-autoscaler-syncs concurrent-job-syncs concurrent-namespace-syncs
int concurrent-rc-syncs concurrent-replicaset-syncs concurrent-resource-quota-syncs
int concurrent-service-endpoint-syncs concurrent-service-syncs
int concurrent-serviceaccount-token-syncs concurrent-statefulset-syncs
int concurrent-ttl-after-finished-syncs concurrent-validating-admission-policy-status-syncs
int large-cluster-size-threshold max-endpoints-per-slice
int mirroring-concurrent-service-endpoint-syncs mirroring-max-endpoints-per-subset
int node-cidr-mask-size-ipv6 pv-recycler-increment-timeout-nfs
int pv-recycler-minimum-timeout-hostpath pv-recycler-minimum-timeout-nfs
int pv-recycler-timeout-increment-hostpath
text cidr-allocator-type cloud-config cloud-provider
text cluster-signing-kube-apiserver-client-cert-file
text cluster-signing-kube-apiserver-client-key-file cluster-signing-kubelet-client-cert-file
text cluster-signing-kubelet-client-key-file cluster-signing-kubelet-serving-cert-file
text cluster-signing-kubelet-serving-key-file cluster-signing-legacy-unknown-cert-file
text cluster-signing-legacy-unknown-key-file external-cloud-volume-plugin flex-volume-plugin-dir
text leader-migration-config pv-recycler-pod-template-filepath-hostpath
text pv-recycler-pod-template-filepath-nfs`,
});

const delegated = 'failed to get delegated authentication kubeconfig';

/** The flags that name a file which must exist at start-up, in the order of the checks. */
export const controllerManagerFiles: readonly string[] = [
  `authentication-kubeconfig: ${delegated}: ${delegated}`,
  'tls-cert-file',
  'tls-private-key-file',
  'client-ca-file: unable to load client CA provider',
  'requestheader-client-ca-file: unable to create request header authentication config',
  'authorization-kubeconfig: failed to get delegated authorization kubeconfig',
];

/** The files that are checked once this replica is the leader. */
export const tokenFiles: readonly string[] = [
  'service-account-private-key-file: error reading key for service account token controller',
  'root-ca-file: error parsing root-ca-file at %s',
];
