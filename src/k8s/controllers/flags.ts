/** The flags of kube-controller-manager (cmd/kube-controller-manager/app/options of 1.33). */
import { componentFlags } from '../client/command-line.ts';
import { electionFlags, servingFlags } from '../client/flag-groups.ts';

export const controllerManagerFlags = componentFlags('kube-controller-manager', {
  simulated: `bool allocate-node-cidrs leader-elect use-service-account-credentials
ip bind-address
list controllers
text authentication-kubeconfig authorization-kubeconfig client-ca-file cluster-cidr cluster-name
text cluster-signing-cert-file cluster-signing-key-file kubeconfig requestheader-client-ca-file
text root-ca-file service-account-private-key-file service-cluster-ip-range`,
  notSimulated: () => `${servingFlags()}
${electionFlags()}
bool allow-untagged-cloud configure-cloud-routes disable-attach-detach-reconcile-sync
bool disable-force-detach-on-timeout enable-dynamic-provisioning enable-garbage-collector
bool enable-hostpath-provisioner enable-leader-migration
duration attach-detach-reconcile-sync-period cluster-signing-duration controller-start-interval
duration endpoint-updates-batch-period endpointslice-updates-batch-period min-resync-period
duration horizontal-pod-autoscaler-cpu-initialization-period namespace-sync-period
duration horizontal-pod-autoscaler-downscale-stabilization horizontal-pod-autoscaler-sync-period
duration horizontal-pod-autoscaler-initial-readiness-delay node-monitor-grace-period
duration legacy-service-account-token-clean-up-period node-monitor-period
duration mirroring-endpointslice-updates-batch-period node-startup-grace-period
duration pvclaimbinder-sync-period resource-quota-sync-period route-reconciliation-period
float horizontal-pod-autoscaler-tolerance node-eviction-rate secondary-node-eviction-rate
float unhealthy-zone-threshold
int concurrent-cron-job-syncs concurrent-daemonset-syncs concurrent-deployment-syncs
int concurrent-endpoint-syncs concurrent-ephemeralvolume-syncs concurrent-gc-syncs
int concurrent-horizontal-pod-autoscaler-syncs concurrent-job-syncs concurrent-namespace-syncs
int concurrent-rc-syncs concurrent-replicaset-syncs concurrent-resource-quota-syncs
int concurrent-service-endpoint-syncs concurrent-service-syncs concurrent-statefulset-syncs
int concurrent-serviceaccount-token-syncs concurrent-ttl-after-finished-syncs
int concurrent-validating-admission-policy-status-syncs large-cluster-size-threshold
int max-endpoints-per-slice mirroring-concurrent-service-endpoint-syncs node-cidr-mask-size
int mirroring-max-endpoints-per-subset node-cidr-mask-size-ipv4 node-cidr-mask-size-ipv6
int pv-recycler-increment-timeout-nfs pv-recycler-minimum-timeout-hostpath
int pv-recycler-minimum-timeout-nfs pv-recycler-timeout-increment-hostpath
int terminated-pod-gc-threshold
text cidr-allocator-type cloud-config cloud-provider cluster-signing-legacy-unknown-cert-file
text cluster-signing-kube-apiserver-client-cert-file cluster-signing-kubelet-client-cert-file
text cluster-signing-kube-apiserver-client-key-file cluster-signing-kubelet-client-key-file
text cluster-signing-kubelet-serving-cert-file cluster-signing-kubelet-serving-key-file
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
