/** The phase `addon coredns`. Follows cmd/kubeadm/app/phases/addons/dns. */
import type { JsonObject } from '../../../lib/json.ts';
import { addressIn, type ClusterConfiguration, imagesOf } from '../configuration.ts';
import {
  account,
  clusterBinding,
  clusterRole,
  configMap,
  serviceAccount,
} from '../../../api/object-builders.ts';
import { releaseHas } from '../../../lib/kubernetes/differences.ts';

/** The offset of the DNS Service's address in the Service range. */
const dnsOffset = 10;

/** Returns the address of the cluster's DNS Service. */
export const dnsAddress = ({ networking }: ClusterConfiguration): string =>
  addressIn(networking.serviceSubnet, dnsOffset);

/** CoreDNS' configuration. */
const corefile = (domain: string): string => `.:53 {
    errors
    health {
       lameduck 5s
    }
    ready
    kubernetes ${domain} in-addr.arpa ip6.arpa {
       pods insecure
       fallthrough in-addr.arpa ip6.arpa
       ttl 30
    }
    prometheus :9153
    forward . /etc/resolv.conf {
       max_concurrent 1000
    }
    cache 30 {
       disable success ${domain}
       disable denial ${domain}
    }
    loop
    reload
    loadbalance
}
`;

const dnsLabels = { 'k8s-app': 'kube-dns' };

const probePorts = [
  { containerPort: 8080, name: 'liveness-probe', protocol: 'TCP' },
  { containerPort: 8181, name: 'readiness-probe', protocol: 'TCP' },
];

const deployment = (image: string, namesPorts: boolean): JsonObject => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: 'coredns', namespace: 'kube-system', labels: dnsLabels },
  spec: {
    replicas: 2,
    strategy: { type: 'RollingUpdate', rollingUpdate: { maxUnavailable: 1 } },
    selector: { matchLabels: dnsLabels },
    template: {
      metadata: { labels: dnsLabels },
      spec: {
        priorityClassName: 'system-cluster-critical',
        serviceAccountName: 'coredns',
        affinity: {
          podAntiAffinity: {
            preferredDuringSchedulingIgnoredDuringExecution: [
              {
                weight: 100,
                podAffinityTerm: {
                  labelSelector: {
                    matchExpressions: [{ key: 'k8s-app', operator: 'In', values: ['kube-dns'] }],
                  },
                  topologyKey: 'kubernetes.io/hostname',
                },
              },
            ],
          },
        },
        tolerations: [
          { key: 'CriticalAddonsOnly', operator: 'Exists' },
          { key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' },
        ],
        nodeSelector: { 'kubernetes.io/os': 'linux' },
        dnsPolicy: 'Default',
        containers: [
          {
            name: 'coredns',
            image,
            imagePullPolicy: 'IfNotPresent',
            resources: { limits: { memory: '170Mi' }, requests: { cpu: '100m', memory: '70Mi' } },
            args: ['-conf', '/etc/coredns/Corefile'],
            volumeMounts: [{ name: 'config-volume', mountPath: '/etc/coredns', readOnly: true }],
            ports: [
              { containerPort: 53, name: 'dns', protocol: 'UDP' },
              { containerPort: 53, name: 'dns-tcp', protocol: 'TCP' },
              { containerPort: 9153, name: 'metrics', protocol: 'TCP' },
              ...(namesPorts ? probePorts : []),
            ],
            livenessProbe: {
              httpGet: {
                path: '/health',
                port: namesPorts ? 'liveness-probe' : 8080,
                scheme: 'HTTP',
              },
              initialDelaySeconds: 60,
              timeoutSeconds: 5,
              failureThreshold: 5,
            },
            readinessProbe: {
              httpGet: {
                path: '/ready',
                port: namesPorts ? 'readiness-probe' : 8181,
                scheme: 'HTTP',
              },
            },
            securityContext: {
              allowPrivilegeEscalation: false,
              capabilities: { add: ['NET_BIND_SERVICE'], drop: ['ALL'] },
              readOnlyRootFilesystem: true,
            },
          },
        ],
        volumes: [
          {
            name: 'config-volume',
            configMap: { name: 'coredns', items: [{ key: 'Corefile', path: 'Corefile' }] },
          },
        ],
      },
    },
  },
});

const service = (clusterIp: string): JsonObject => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: {
    name: 'kube-dns',
    namespace: 'kube-system',
    annotations: { 'prometheus.io/port': '9153', 'prometheus.io/scrape': 'true' },
    labels: {
      ...dnsLabels,
      'kubernetes.io/cluster-service': 'true',
      'kubernetes.io/name': 'CoreDNS',
    },
  },
  spec: {
    clusterIP: clusterIp,
    selector: dnsLabels,
    ports: [
      { name: 'dns', port: 53, protocol: 'UDP', targetPort: 53 },
      { name: 'dns-tcp', port: 53, protocol: 'TCP', targetPort: 53 },
      { name: 'metrics', port: 9153, protocol: 'TCP', targetPort: 9153 },
    ],
  },
});

const role = clusterRole('system:coredns', [
  {
    apiGroups: [''],
    resources: ['endpoints', 'services', 'pods', 'namespaces'],
    verbs: ['list', 'watch'],
  },
  { apiGroups: ['discovery.k8s.io'], resources: ['endpointslices'], verbs: ['list', 'watch'] },
]);

export const dnsDeployment = (cluster: ClusterConfiguration): JsonObject =>
  deployment(imagesOf(cluster).coredns, releaseHas(cluster.kubeadmRelease, 'namedProbePorts'));

/** Returns CoreDNS' objects, in the order in which they are created. */
export const dnsObjects = (cluster: ClusterConfiguration): readonly JsonObject[] => [
  configMap('coredns', 'kube-system', { Corefile: corefile(cluster.networking.dnsDomain) }),
  role,
  clusterBinding('system:coredns', 'system:coredns', account('coredns', 'kube-system')),
  serviceAccount('coredns', 'kube-system'),
  dnsDeployment(cluster),
  service(dnsAddress(cluster)),
];
