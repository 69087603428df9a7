/** The phase `addon kube-proxy`. Follows cmd/kubeadm/app/phases/addons/proxy. */
import type { JsonObject } from '../../../lib/json.ts';
import { type ClusterConfiguration, imagesOf } from '../configuration.ts';
import { bootstrappers } from './bootstrap-token.ts';
import { componentHash, loggingYaml, withOverrides } from './component-config.ts';
import {
  account,
  clusterBinding,
  configMap,
  group,
  hostPath,
  configMapReader,
  serviceAccount,
} from '../../../api/object-builders.ts';
import { releaseHas } from '../../../lib/kubernetes/differences.ts';

const labels = { 'k8s-app': 'kube-proxy' };

export const proxyDaemonSet = (cluster: ClusterConfiguration): JsonObject => ({
  apiVersion: 'apps/v1',
  kind: 'DaemonSet',
  metadata: { name: 'kube-proxy', namespace: 'kube-system', labels },
  spec: {
    selector: { matchLabels: labels },
    updateStrategy: { type: 'RollingUpdate' },
    template: {
      metadata: { labels },
      spec: {
        priorityClassName: 'system-node-critical',
        containers: [
          {
            name: 'kube-proxy',
            image: imagesOf(cluster)['kube-proxy'],
            imagePullPolicy: 'IfNotPresent',
            command: [
              '/usr/local/bin/kube-proxy',
              '--config=/var/lib/kube-proxy/config.conf',
              '--hostname-override=$(NODE_NAME)',
            ],
            securityContext: { privileged: true },
            volumeMounts: [
              { mountPath: '/var/lib/kube-proxy', name: 'kube-proxy' },
              { mountPath: '/run/xtables.lock', name: 'xtables-lock' },
              { mountPath: '/lib/modules', name: 'lib-modules', readOnly: true },
            ],
            env: [{ name: 'NODE_NAME', valueFrom: { fieldRef: { fieldPath: 'spec.nodeName' } } }],
          },
        ],
        hostNetwork: true,
        serviceAccountName: 'kube-proxy',
        volumes: [
          { name: 'kube-proxy', configMap: { name: 'kube-proxy' } },
          hostPath('xtables-lock', '/run/xtables.lock', 'FileOrCreate'),
          hostPath('lib-modules', '/lib/modules'),
        ],
        tolerations: [{ operator: 'Exists' }],
        nodeSelector: { 'kubernetes.io/os': 'linux' },
      },
    },
  },
});

/** kube-proxy's kubeconfig, which uses its ServiceAccount token. */
const kubeconfig = (server: string): string => `apiVersion: v1
kind: Config
clusters:
- cluster:
    certificate-authority: /var/run/secrets/kubernetes.io/serviceaccount/ca.crt
    server: ${server}
  name: default
contexts:
- context:
    cluster: default
    namespace: default
    user: default
  name: default
current-context: default
users:
- name: default
  user:
    tokenFile: /var/run/secrets/kubernetes.io/serviceaccount/token
`;

/** kube-proxy's configuration as kubeadm writes it out. */
const proxyDefaults = ({
  networking,
}: ClusterConfiguration): string => `apiVersion: kubeproxy.config.k8s.io/v1alpha1
bindAddress: 0.0.0.0
bindAddressHardFail: false
clientConnection:
  acceptContentTypes: ""
  burst: 0
  contentType: ""
  kubeconfig: /var/lib/kube-proxy/kubeconfig.conf
  qps: 0
clusterCIDR: ${networking.podSubnet ?? '""'}
configSyncPeriod: 0s
conntrack:
  maxPerCore: null
  min: null
  tcpBeLiberal: false
  tcpCloseWaitTimeout: null
  tcpEstablishedTimeout: null
  udpStreamTimeout: 0s
  udpTimeout: 0s
detectLocal:
  bridgeInterface: ""
  interfaceNamePrefix: ""
detectLocalMode: ""
enableProfiling: false
healthzBindAddress: ""
hostnameOverride: ""
iptables:
  localhostNodePorts: null
  masqueradeAll: false
  masqueradeBit: null
  minSyncPeriod: 0s
  syncPeriod: 0s
ipvs:
  excludeCIDRs: null
  minSyncPeriod: 0s
  scheduler: ""
  strictARP: false
  syncPeriod: 0s
  tcpFinTimeout: 0s
  tcpTimeout: 0s
  udpTimeout: 0s
kind: KubeProxyConfiguration
${loggingYaml}metricsBindAddress: ""
mode: ""
nftables:
  masqueradeAll: false
  masqueradeBit: null
  minSyncPeriod: 0s
  syncPeriod: 0s
nodePortAddresses: null
oomScoreAdj: null
portRange: ""
showHiddenMetricsForVersion: ""
winkernel:
  enableDSR: false
  forwardHealthCheckVip: false
  networkName: ""
  rootHnsEndpointName: ""
  sourceVip: ""
`;

/** Fills in an empty `mode` in kube-proxy's configuration, if this kubeadm does so. */
export const withProxyMode = (text: string, release: string): string =>
  releaseHas(release, 'kubeadmSetsProxyMode')
    ? text.replace(/^mode: ""$/m, 'mode: iptables')
    : text;

/** Returns kube-proxy's configuration, with the user's settings. */
export const proxyYaml = (cluster: ClusterConfiguration): string =>
  withProxyMode(
    withOverrides(proxyDefaults(cluster), cluster.componentConfigs?.proxy),
    cluster.kubeadmRelease,
  );

/**
 * Returns kube-proxy's objects, in creation order.
 * @param server the API server's URL.
 */
export function proxyObjects(cluster: ClusterConfiguration, server: string): readonly JsonObject[] {
  const data = {
    'config.conf': proxyYaml(cluster),
    'kubeconfig.conf': kubeconfig(server),
  };
  return [
    serviceAccount('kube-proxy', 'kube-system'),
    configMap('kube-proxy', 'kube-system', data, {
      labels: { app: 'kube-proxy' },
      annotations: componentHash(data),
    }),
    proxyDaemonSet(cluster),
    clusterBinding(
      'kubeadm:node-proxier',
      'system:node-proxier',
      account('kube-proxy', 'kube-system'),
    ),
    // Joining nodes read kube-proxy's configuration.
    ...configMapReader('kube-system', 'kube-proxy', 'kube-proxy', [group(bootstrappers)]),
  ];
}
