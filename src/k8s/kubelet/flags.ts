/** The kubelet's flags (cmd/kubelet/app/options of 1.33). */
import { componentFlags } from '../client/command-line.ts';

export const kubeletFlags = componentFlags('kubelet', {
  simulated: `text config kubeconfig bootstrap-kubeconfig container-runtime-endpoint hostname-override
text pod-infra-container-image register-with-taints`,
  notSimulated:
    () => `bool anonymous-auth authentication-token-webhook cgroups-per-qos contention-profiling
bool cpu-cfs-quota enable-controller-attach-detach enable-debugging-handlers enable-server
bool exit-on-lock-contention experimental-allocatable-ignore-eviction fail-cgroupv1 fail-swap-on
bool kernel-memcg-notification local-storage-capacity-isolation make-iptables-util-chains
bool protect-kernel-defaults register-node register-schedulable rotate-certificates
bool rotate-server-certificates runonce seccomp-default serialize-image-pulls windows-service
duration authentication-token-webhook-cache-ttl authorization-webhook-cache-authorized-ttl
duration authorization-webhook-cache-unauthorized-ttl cpu-cfs-quota-period file-check-frequency
duration cpu-manager-reconcile-period eviction-pressure-transition-period http-check-frequency
duration image-maximum-gc-age minimum-container-ttl-duration minimum-image-ttl-duration
duration node-status-update-frequency runtime-request-timeout streaming-connection-idle-timeout
duration sync-frequency volume-stats-agg-period
int container-log-max-files event-burst event-qps eviction-max-pod-grace-period healthz-port
int image-gc-high-threshold image-gc-low-threshold iptables-drop-bit iptables-masquerade-bit
int kube-api-burst kube-api-qps max-open-files max-pods maximum-dead-containers
int maximum-dead-containers-per-container node-status-max-images oom-score-adj pod-max-pids
int pods-per-core port read-only-port registry-burst registry-qps
ip address healthz-bind-address
list allowed-unsafe-sysctls cluster-dns enforce-node-allocatable tls-cipher-suites node-labels
text authorization-mode cert-dir cgroup-driver cgroup-root client-ca-file cloud-config
text cloud-provider cluster-domain config-dir container-log-max-size cpu-manager-policy
text cpu-manager-policy-options eviction-hard eviction-minimum-reclaim eviction-soft
text eviction-soft-grace-period experimental-mounter-path hairpin-mode
text image-credential-provider-bin-dir image-credential-provider-config image-service-endpoint
text kube-api-content-type kube-reserved kube-reserved-cgroup kubelet-cgroups lock-file
text manifest-url manifest-url-header memory-manager-policy node-ip pod-cidr pod-manifest-path
text provider-id qos-reserved reserved-cpus reserved-memory resolv-conf root-dir runtime-cgroups
text system-cgroups system-reserved system-reserved-cgroup tls-cert-file tls-min-version
text tls-private-key-file topology-manager-policy topology-manager-policy-options
text topology-manager-scope volume-plugin-dir windows-priorityclass`,
});
