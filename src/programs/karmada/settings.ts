/** The flags of Karmada's programs, and the fields of its policies. Upstream: karmada docs/command-line-flags. */
import type { SettingsDeclaration } from '../../lib/settings.ts';

const sharedFlags = `bool leader-elect=false
int v=0|1|2
list feature-gates
text kubeconfig logging-format=text`;

const otherSharedFlags = `bool add-dir-header alsologtostderr enable-pprof log-text-split-stream logtostderr one-output skip-headers skip-log-headers
duration leader-elect-lease-duration leader-elect-renew-deadline leader-elect-retry-period log-flush-frequency rate-limiter-base-delay rate-limiter-max-delay
float kube-api-qps
int kube-api-burst log-file-max-size rate-limiter-bucket-size rate-limiter-qps
text health-probe-bind-address leader-elect-resource-namespace log-backtrace-at log-dir log-file log-text-info-buffer-size metrics-bind-address profiling-bind-address stderrthreshold vmodule`;

export const controllerManagerFlags: SettingsDeclaration = {
  program: 'karmada-controller-manager',
  kind: 'flag',
  simulated: `${sharedFlags}
bool enable-no-execute-taint-eviction enable-taint-manager
duration cluster-failure-threshold cluster-status-update-frequency cluster-success-threshold graceful-eviction-timeout
text no-execute-taint-eviction-purge-mode=Gracefully`,
  notSimulated: `${otherSharedFlags}
bool enable-cluster-resource-modeling
duration cluster-cache-sync-timeout cluster-monitor-grace-period cluster-monitor-period cluster-startup-grace-period federated-resource-quota-sync-period resync-period
float cluster-api-qps resource-eviction-rate
int cluster-api-burst concurrent-*
list controllers skipped-propagating-namespaces
text cluster-api-context cluster-api-kubeconfig horizontal-pod-autoscaler-* skipped-propagating-apis`,
};

export const schedulerFlags: SettingsDeclaration = {
  program: 'karmada-scheduler',
  kind: 'flag',
  simulated: `${sharedFlags}\ntext scheduler-name=default-scheduler`,
  notSimulated: `${otherSharedFlags}
bool disable-scheduler-estimator-in-pull-mode enable-empty-workload-propagation enable-scheduler-estimator insecure-skip-estimator-verify
list plugins
text leader-elect-resource-name master scheduler-estimator-*`,
};

export const karmadaGates: SettingsDeclaration = {
  program: 'Karmada',
  kind: 'feature gate',
  simulated: 'bool Failover GracefulEviction=true',
  notSimulated:
    'bool AllAlpha AllBeta ContextualLogging ControllerPriorityQueue CustomizedClusterResourceModeling FederatedQuotaEnforcement LoggingAlphaOptions LoggingBetaOptions MultiClusterService MultiplePodTemplatesScheduling PriorityBasedScheduling PropagateDeps PropagationPolicyPreemption ResourceQuotaEstimate SchedulingOvercommitProtection StatefulFailoverInjection WorkloadAffinity',
};

export const propagationFields: SettingsDeclaration = {
  program: 'Karmada',
  kind: 'setting',
  source: 'PropagationPolicy',
  simulated: `bool association=false preserveResourcesOnDeletion=false propagateDeps=false
int priority
list resourceSelectors placement.clusterTolerations placement.replicaScheduling.weightPreference.staticWeightList
map placement.clusterAffinity
text conflictResolution preemption=Never schedulerName placement.replicaScheduling.replicaSchedulingType placement.replicaScheduling.replicaDivisionPreference=Weighted`,
  notSimulated: `list dependentOverrides placement.clusterAffinities placement.spreadConstraints
map failover schedulePriority suspension placement.workloadAffinity
text activationPreference placement.replicaScheduling.weightPreference.dynamicWeight`,
};

export const overriderFields: SettingsDeclaration = {
  program: 'Karmada',
  kind: 'setting',
  source: 'OverridePolicy',
  simulated: 'list annotationsOverrider imageOverrider labelsOverrider plaintext',
  notSimulated: 'list argsOverrider commandOverrider fieldOverrider',
};

export const clusterFields: SettingsDeclaration = {
  program: 'Karmada',
  kind: 'setting',
  source: 'Cluster',
  simulated: `bool insecureSkipTLSVerification
list taints zones
map secretRef
text apiEndpoint id provider region syncMode=Push`,
  notSimulated: 'list resourceModels\nmap impersonatorSecretRef proxyHeader\ntext proxyURL',
};
