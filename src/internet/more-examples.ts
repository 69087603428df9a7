/**
 * Manifests of the documentation that were not recorded: those of the tutorial on updating
 * ConfigMaps, and two smaller examples.
 */
import type { JsonObject } from '../lib/json.ts';

const nameLabel = 'app.kubernetes.io/name';
const everyTenSeconds = (command: string): string[] => [
  '/bin/sh',
  '-c',
  `while true; do ${command}; sleep 10; done;`,
];
const echoWithDate = (words: string): string => `echo "$(date) ${words}"`;
const configVolume = (name: string): JsonObject => ({ name: 'config-volume', configMap: { name } });
const configMount = { name: 'config-volume', mountPath: '/etc/config' };

const printingContainer = (words: string, more: JsonObject): JsonObject => ({
  name: 'alpine',
  image: 'alpine:3',
  command: everyTenSeconds(echoWithDate(words)),
  ports: [{ containerPort: 80 }],
  ...more,
});

/** Returns a Deployment of three Pods, which use a ConfigMap. */
const deployment = (name: string, spec: JsonObject): readonly JsonObject[] => [
  {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name, labels: { [nameLabel]: name } },
    spec: {
      replicas: 3,
      selector: { matchLabels: { [nameLabel]: name } },
      template: { metadata: { labels: { [nameLabel]: name } }, spec },
    },
  },
];

/** A container that writes a page, which nginx in the same Pod serves. */
const writer: JsonObject = {
  name: 'alpine',
  image: 'alpine:3',
  volumeMounts: [{ name: 'shared-data', mountPath: '/pod-data' }, configMount],
  command: everyTenSeconds(
    `${echoWithDate('My preferred color is $(cat /etc/config/color)')} > /pod-data/index.html`,
  ),
};
const server: JsonObject = {
  name: 'nginx',
  image: 'nginx',
  volumeMounts: [{ name: 'shared-data', mountPath: '/usr/share/nginx/html' }],
};
const pageVolumes = [{ name: 'shared-data', emptyDir: {} }, configVolume('color')];

const resized = { memory: '200Mi', cpu: '700m' };

/** The manifests, by their path below `examples/`. */
export const moreExamples: Readonly<Record<string, readonly JsonObject[] | undefined>> = {
  'deployments/deployment-with-configmap-as-volume.yaml': deployment('configmap-volume', {
    containers: [
      printingContainer('My preferred sport is $(cat /etc/config/sport)', {
        volumeMounts: [configMount],
      }),
    ],
    volumes: [configVolume('sport')],
  }),
  'deployments/deployment-with-configmap-as-envvar.yaml': deployment('configmap-env-var', {
    containers: [
      printingContainer('The basket is full of $FRUITS', {
        env: [
          { name: 'FRUITS', valueFrom: { configMapKeyRef: { name: 'fruits', key: 'fruits' } } },
        ],
      }),
    ],
  }),
  'deployments/deployment-with-configmap-two-containers.yaml': deployment(
    'configmap-two-containers',
    { volumes: pageVolumes, containers: [server, writer] },
  ),
  'deployments/deployment-with-configmap-and-sidecar-container.yaml': deployment(
    'configmap-sidecar-container',
    {
      volumes: pageVolumes,
      initContainers: [{ ...writer, restartPolicy: 'Always' }],
      containers: [server],
    },
  ),
  'deployments/deployment-with-immutable-configmap-as-volume.yaml': deployment(
    'immutable-configmap-volume',
    {
      containers: [
        printingContainer('The name of the company is $(cat /etc/config/company_name)', {
          volumeMounts: [configMount],
        }),
      ],
      volumes: [configVolume('company-name-20150801')],
    },
  ),
  'pods/resource/pod-resize.yaml': [
    {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'resize-demo', namespace: 'qos-example' },
      spec: {
        containers: [
          {
            name: 'pause',
            image: 'registry.k8s.io/pause:3.8',
            resizePolicy: [
              { resourceName: 'cpu', restartPolicy: 'NotRequired' },
              { resourceName: 'memory', restartPolicy: 'RestartContainer' },
            ],
            resources: { limits: resized, requests: resized },
          },
        ],
      },
    },
  ],
  'application/basic-daemonset.yaml': [
    {
      apiVersion: 'apps/v1',
      kind: 'DaemonSet',
      metadata: { name: 'example-daemonset' },
      spec: {
        selector: { matchLabels: { [nameLabel]: 'example' } },
        template: {
          metadata: { labels: { [nameLabel]: 'example' } },
          spec: {
            containers: [{ name: 'pause', image: 'registry.k8s.io/pause' }],
            initContainers: [
              {
                name: 'log-machine-id',
                image: 'busybox:1.37',
                command: ['sh', '-c', 'cat /etc/machine-id > /var/log/machine-id.log'],
                volumeMounts: [
                  { name: 'machine-id', mountPath: '/etc/machine-id', readOnly: true },
                  { name: 'log-dir', mountPath: '/var/log' },
                ],
              },
            ],
            volumes: [
              { name: 'machine-id', hostPath: { path: '/etc/machine-id', type: 'File' } },
              { name: 'log-dir', hostPath: { path: '/var/log' } },
            ],
          },
        },
      },
    },
  ],
};
