/** The controllers that `--controllers` can name. */
import type { SettingsDeclaration } from '../../lib/settings.ts';

export const controllerNames: SettingsDeclaration = {
  program: 'kube-controller-manager',
  kind: 'controller',
  source: '--controllers',
  simulated: `bool bootstrap-signer-controller certificatesigningrequest-approving-controller
bool certificatesigningrequest-cleaner-controller certificatesigningrequest-signing-controller
bool clusterrole-aggregation-controller cronjob-controller daemonset-controller
bool deployment-controller disruption-controller endpoints-controller endpointslice-controller
bool endpointslice-mirroring-controller ephemeral-volume-controller garbage-collector-controller
bool horizontal-pod-autoscaler-controller job-controller namespace-controller node-ipam-controller
bool node-lifecycle-controller persistentvolume-binder-controller
bool persistentvolume-attach-detach-controller persistentvolume-expander-controller
bool persistentvolume-protection-controller persistentvolumeclaim-protection-controller
bool pod-garbage-collector-controller replicaset-controller replicationcontroller-controller
bool resourcequota-controller root-ca-certificate-publisher-controller service-cidr-controller
bool serviceaccount-controller serviceaccount-token-controller statefulset-controller
bool taint-eviction-controller token-cleaner-controller ttl-after-finished-controller
bool ttl-controller`,
  notSimulated: `bool cloud-node-lifecycle-controller device-taint-eviction-controller
bool kube-apiserver-serving-clustertrustbundle-publisher-controller
bool legacy-serviceaccount-token-cleaner-controller node-route-controller
bool resourceclaim-controller selinux-warning-controller service-lb-controller
bool storage-version-migrator-controller storageversion-garbage-collector-controller
bool validatingadmissionpolicy-status-controller volumeattributesclass-protection-controller`,
};
