/**
 * The phase `upload-config`: stores kubeadm's and the kubelets' configuration for joining nodes.
 * Follows cmd/kubeadm/app/phases/{uploadconfig,kubelet}.
 */
import type { JsonObject } from '../../../lib/json.ts';
import { type ClusterConfiguration, clusterYaml } from '../configuration.ts';
import { bootstrappers } from './bootstrap-token.ts';
import { dnsAddress } from './dns.ts';
import { componentHash, loggingYaml, withOverrides } from './component-config.ts';
import { configMap, group, configMapReader } from '../../../api/object-builders.ts';

/**
 * Returns the kubelets' configuration, for /var/lib/kubelet/config.yaml and for the ConfigMap
 * kubelet-config.
 */
export const kubeletYaml = (cluster: ClusterConfiguration): string =>
  withOverrides(kubeletDefaults(cluster), cluster.componentConfigs?.kubelet);

const kubeletDefaults = (
  cluster: ClusterConfiguration,
): string => `apiVersion: kubelet.config.k8s.io/v1beta1
authentication:
  anonymous:
    enabled: false
  webhook:
    cacheTTL: 0s
    enabled: true
  x509:
    clientCAFile: ${cluster.certificatesDir}/ca.crt
authorization:
  mode: Webhook
  webhook:
    cacheAuthorizedTTL: 0s
    cacheUnauthorizedTTL: 0s
cgroupDriver: systemd
clusterDNS:
- ${dnsAddress(cluster)}
clusterDomain: ${cluster.networking.dnsDomain}
containerRuntimeEndpoint: ""
cpuManagerReconcilePeriod: 0s
crashLoopBackOff: {}
evictionPressureTransitionPeriod: 0s
fileCheckFrequency: 0s
healthzBindAddress: 127.0.0.1
healthzPort: 10248
httpCheckFrequency: 0s
imageMaximumGCAge: 0s
imageMinimumGCAge: 0s
kind: KubeletConfiguration
${loggingYaml}memorySwap: {}
nodeStatusReportFrequency: 0s
nodeStatusUpdateFrequency: 0s
rotateCertificates: true
runtimeRequestTimeout: 0s
shutdownGracePeriod: 0s
shutdownGracePeriodCriticalPods: 0s
staticPodPath: /etc/kubernetes/manifests
streamingConnectionIdleTimeout: 0s
syncFrequency: 0s
volumeStatsAggPeriod: 0s
`;

/** Returns both ConfigMaps, and the RBAC objects for reading them. */
export function uploadedConfig(cluster: ClusterConfiguration): readonly JsonObject[] {
  const kubelet = { kubelet: kubeletYaml(cluster) };
  return [
    configMap('kubeadm-config', 'kube-system', { ClusterConfiguration: clusterYaml(cluster) }),
    ...configMapReader('kube-system', 'kubeadm:nodes-kubeadm-config', 'kubeadm-config', [
      group(bootstrappers),
      group('system:nodes'),
    ]),
    configMap('kubelet-config', 'kube-system', kubelet, { annotations: componentHash(kubelet) }),
    ...configMapReader('kube-system', 'kubeadm:kubelet-config', 'kubelet-config', [
      group('system:nodes'),
      group(bootstrappers),
    ]),
  ];
}
