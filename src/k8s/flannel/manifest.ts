/** The manifest of flannel, the network add-on that users apply. Follows flannel's released one. */
import type { JsonObject } from '../../lib/json.ts';
import {
  account,
  clusterBinding,
  configMap,
  hostPath,
  serviceAccount,
} from '../../api/object-builders.ts';
import { versions } from './versions.ts';

const flannelMeta = { 'k8s-app': 'flannel' };
const flannelLabels = { tier: 'node', app: 'flannel' };
const flannelImage = `ghcr.io/flannel-io/flannel:${versions.flannel}`;

const cniConf = `{
  "name": "cbr0",
  "cniVersion": "0.3.1",
  "plugins": [
    {
      "type": "flannel",
      "delegate": {
        "hairpinMode": true,
        "isDefaultGateway": true
      }
    },
    {
      "type": "portmap",
      "capabilities": {
        "portMappings": true
      }
    }
  ]
}
`;
const netConf = (network: string): string => `{
  "Network": "${network}",
  "EnableNFTables": false,
  "Backend": {
    "Type": "vxlan"
  }
}
`;

const flannelDaemonSet: JsonObject = {
  apiVersion: 'apps/v1',
  kind: 'DaemonSet',
  metadata: {
    name: 'kube-flannel-ds',
    namespace: 'kube-flannel',
    labels: { ...flannelLabels, ...flannelMeta },
  },
  spec: {
    selector: { matchLabels: { app: 'flannel' } },
    template: {
      metadata: { labels: flannelLabels },
      spec: {
        affinity: {
          nodeAffinity: {
            requiredDuringSchedulingIgnoredDuringExecution: {
              nodeSelectorTerms: [
                {
                  matchExpressions: [
                    { key: 'kubernetes.io/os', operator: 'In', values: ['linux'] },
                  ],
                },
              ],
            },
          },
        },
        hostNetwork: true,
        priorityClassName: 'system-node-critical',
        tolerations: [{ operator: 'Exists', effect: 'NoSchedule' }],
        serviceAccountName: 'flannel',
        initContainers: [
          {
            name: 'install-cni-plugin',
            image: `ghcr.io/flannel-io/flannel-cni-plugin:${versions.flannelCni}`,
            command: ['cp'],
            args: ['-f', '/flannel', '/opt/cni/bin/flannel'],
            volumeMounts: [{ name: 'cni-plugin', mountPath: '/opt/cni/bin' }],
          },
          {
            name: 'install-cni',
            image: flannelImage,
            command: ['/opt/bin/install-conf'],
            args: ['/etc/kube-flannel/cni-conf.json', '/etc/cni/net.d/10-flannel.conflist'],
            volumeMounts: [
              { name: 'cni', mountPath: '/etc/cni/net.d' },
              { name: 'flannel-cfg', mountPath: '/etc/kube-flannel/' },
            ],
          },
        ],
        containers: [
          {
            name: 'kube-flannel',
            image: flannelImage,
            command: ['/opt/bin/flanneld'],
            args: ['--ip-masq', '--kube-subnet-mgr', '--healthz-port=8081'],
            ports: [{ name: 'healthz', containerPort: 8081, protocol: 'TCP' }],
            livenessProbe: {
              httpGet: { path: '/healthz', port: 'healthz' },
              initialDelaySeconds: 10,
              periodSeconds: 30,
            },
            readinessProbe: {
              httpGet: { path: '/readyz', port: 'healthz' },
              initialDelaySeconds: 5,
              periodSeconds: 10,
            },
            resources: { requests: { cpu: '100m', memory: '50Mi' } },
            securityContext: {
              privileged: false,
              capabilities: { add: ['NET_ADMIN', 'NET_RAW'] },
            },
            env: [
              { name: 'POD_NAME', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } },
              {
                name: 'POD_NAMESPACE',
                valueFrom: { fieldRef: { fieldPath: 'metadata.namespace' } },
              },
              { name: 'EVENT_QUEUE_DEPTH', value: '5000' },
              { name: 'CONT_WHEN_CACHE_NOT_READY', value: 'false' },
            ],
            volumeMounts: [
              { name: 'run', mountPath: '/run/flannel' },
              { name: 'flannel-cfg', mountPath: '/etc/kube-flannel/' },
              { name: 'xtables-lock', mountPath: '/run/xtables.lock' },
            ],
          },
        ],
        volumes: [
          hostPath('run', '/run/flannel'),
          hostPath('cni-plugin', '/opt/cni/bin'),
          hostPath('cni', '/etc/cni/net.d'),
          { name: 'flannel-cfg', configMap: { name: 'kube-flannel-cfg' } },
          hostPath('xtables-lock', '/run/xtables.lock', 'FileOrCreate'),
        ],
      },
    },
  },
};

const flannelRole: JsonObject = {
  apiVersion: 'rbac.authorization.k8s.io/v1',
  kind: 'ClusterRole',
  metadata: { name: 'flannel', labels: flannelMeta },
  rules: [
    { apiGroups: [''], resources: ['pods'], verbs: ['get'] },
    { apiGroups: [''], resources: ['nodes'], verbs: ['get', 'list', 'watch'] },
    { apiGroups: [''], resources: ['nodes/status'], verbs: ['patch'] },
  ],
};

/** Returns all objects, in the manifest's order. */
export const flannelObjects = (network = '10.244.0.0/16'): readonly JsonObject[] => [
  {
    apiVersion: 'v1',
    kind: 'Namespace',
    metadata: {
      name: 'kube-flannel',
      labels: { ...flannelMeta, 'pod-security.kubernetes.io/enforce': 'privileged' },
    },
  },
  flannelRole,
  {
    ...clusterBinding('flannel', 'flannel', account('flannel', 'kube-flannel')),
    metadata: { name: 'flannel', labels: flannelMeta },
  },
  serviceAccount('flannel', 'kube-flannel', flannelMeta),
  configMap(
    'kube-flannel-cfg',
    'kube-flannel',
    { 'cni-conf.json': cniConf, 'net-conf.json': netConf(network) },
    { labels: { ...flannelLabels, ...flannelMeta } },
  ),
  flannelDaemonSet,
];
