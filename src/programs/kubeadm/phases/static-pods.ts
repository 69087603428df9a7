/**
 * The phases `control-plane` and `etcd`: the static Pods in /etc/kubernetes/manifests.
 * Follows cmd/kubeadm/app/phases/{controlplane,etcd}.
 */
import { writeSortedYaml } from '../../../lib/yaml/write.ts';
import {
  type Argument,
  type ClusterConfiguration,
  type ComponentConfiguration,
  type ControlPlaneMachine,
  type HostPathMount,
  imagesOf,
  etcdReleaseOf,
} from '../configuration.ts';
import { releaseHas } from '../../../lib/kubernetes/differences.ts';

interface ComponentSpec {
  readonly name: string;
  readonly image: string;
  readonly args: Readonly<Record<string, string>>;
  readonly own: ComponentConfiguration;
  readonly cpu: string;
  readonly memory?: string;
  readonly annotations?: Readonly<Record<string, string>>;
  /** The host paths that it mounts. */
  readonly mounts: readonly HostPathMount[];
  /** The address of its health endpoints. */
  readonly health: { readonly host: string; readonly port: number; readonly scheme: string };
  /** The paths of its probes. */
  readonly probes: {
    readonly liveness: string;
    readonly startup?: string;
    readonly readiness?: string;
  };
}

const mount = (name: string, path: string, readOnly = true): HostPathMount => ({
  name,
  hostPath: path,
  mountPath: path,
  readOnly,
  pathType: path.endsWith('.conf') ? 'FileOrCreate' : 'DirectoryOrCreate',
});

/** Sorts mounts by name. Of two with the same name, the later one wins. */
const byName = (mounts: readonly HostPathMount[]): readonly HostPathMount[] =>
  [...new Map(mounts.map((one) => [one.name, one])).values()].sort((a, b) =>
    a.name < b.name ? -1 : 1,
  );

/** Returns a component's command with sorted flags. Extra arguments override kubeadm's. */
function commandOf({ name, args, own }: ComponentSpec, release: string): readonly string[] {
  const extra = own.extraArgs ?? [];
  const overridden = new Set(extra.map((argument) => argument.name));
  const defaults = Object.entries(args)
    .filter(([flag]) => !overridden.has(flag))
    .map(([flag, value]) => ({ name: flag, value }));
  const all = releaseHas(release, 'extraArgsKeepOrder')
    ? [...sortArguments(defaults), ...extra]
    : sortArguments([...defaults, ...extra]);
  return [name, ...all.map((argument) => `--${argument.name}=${argument.value}`)];
}

const sortArguments = (all: readonly Argument[]): readonly Argument[] =>
  all.toSorted((a, b) => Number(a.name > b.name) - Number(a.name < b.name));

function staticPod({ kubeadmRelease: release }: ClusterConfiguration, spec: ComponentSpec): string {
  const { name, image, own, cpu, memory, annotations, health, probes } = spec;
  const port = releaseHas(release, 'namedProbePorts')
    ? { containerPort: health.port, name: 'probe-port', protocol: 'TCP' }
    : undefined;
  const probe = (
    path: string,
    failureThreshold: number,
    pace: object = { initialDelaySeconds: 10, periodSeconds: 10 },
  ) => ({
    failureThreshold,
    httpGet: { ...health, path, port: port?.name ?? health.port },
    timeoutSeconds: 15,
    ...pace,
  });
  const volumes = byName([...spec.mounts, ...(own.extraVolumes ?? [])]);
  // Only etcd's mounts keep upstream's unsorted order.
  const mounts = name === 'etcd' ? spec.mounts : volumes;
  return writeSortedYaml({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      annotations,
      creationTimestamp: releaseHas(release, 'kubeadmOmitsEmptyFields') ? undefined : null,
      labels: { component: name, tier: 'control-plane' },
      name,
      namespace: 'kube-system',
    },
    spec: {
      containers: [
        {
          command: commandOf(spec, release),
          env: own.extraEnvs,
          image,
          imagePullPolicy: 'IfNotPresent',
          livenessProbe: probe(probes.liveness, 8),
          name,
          ports: port && [port],
          readinessProbe: probes.readiness && probe(probes.readiness, 3, { periodSeconds: 1 }),
          resources: { requests: { cpu, memory } },
          startupProbe: probe(probes.startup ?? probes.liveness, 24),
          volumeMounts: mounts.map((one) => ({
            mountPath: one.mountPath,
            name: one.name,
            readOnly: one.readOnly || undefined,
          })),
        },
      ],
      hostNetwork: true,
      priority: 2_000_001_000,
      priorityClassName: 'system-node-critical',
      securityContext: { seccompProfile: { type: 'RuntimeDefault' } },
      volumes: volumes.map((one) => ({
        hostPath: { path: one.hostPath, type: one.pathType ?? '' },
        name: one.name,
      })),
    },
    status: {},
  });
}

/** The members that a new etcd member starts with. The first one starts alone. */
export interface EtcdPeers {
  readonly initialCluster: string;
  readonly isExisting: boolean;
}

/** `etcd.yaml`. */
export function etcdManifest(
  cluster: ClusterConfiguration,
  { node, advertiseAddress: ip }: ControlPlaneMachine,
  peers: EtcdPeers = { initialCluster: `${node}=https://${ip}:2380`, isExisting: false },
): string {
  const { certificatesDir: pki, etcd } = cluster;
  const { dataDir } = etcd.local;
  return staticPod(cluster, {
    name: 'etcd',
    image: imagesOf(cluster).etcd,
    args: {
      'advertise-client-urls': `https://${ip}:2379`,
      'cert-file': `${pki}/etcd/server.crt`,
      'client-cert-auth': 'true',
      'data-dir': dataDir,
      ...(releaseHas(etcdReleaseOf(cluster), 'etcdFeatureGates')
        ? { 'feature-gates': 'InitialCorruptCheck=true', 'watch-progress-notify-interval': '5s' }
        : {
            'experimental-initial-corrupt-check': 'true',
            'experimental-watch-progress-notify-interval': '5s',
          }),
      'initial-advertise-peer-urls': `https://${ip}:2380`,
      'initial-cluster': peers.initialCluster,
      ...(peers.isExisting ? { 'initial-cluster-state': 'existing' } : {}),
      'key-file': `${pki}/etcd/server.key`,
      'listen-client-urls': `https://127.0.0.1:2379,https://${ip}:2379`,
      'listen-metrics-urls': 'http://127.0.0.1:2381',
      'listen-peer-urls': `https://${ip}:2380`,
      name: node,
      'peer-cert-file': `${pki}/etcd/peer.crt`,
      'peer-client-cert-auth': 'true',
      'peer-key-file': `${pki}/etcd/peer.key`,
      'peer-trusted-ca-file': `${pki}/etcd/ca.crt`,
      'snapshot-count': '10000',
      'trusted-ca-file': `${pki}/etcd/ca.crt`,
    },
    own: etcd.local,
    cpu: '100m',
    memory: '100Mi',
    annotations: { 'kubeadm.kubernetes.io/etcd.advertise-client-urls': `https://${ip}:2379` },
    mounts: [mount('etcd-data', dataDir, false), mount('etcd-certs', `${pki}/etcd`, false)],
    health: { host: '127.0.0.1', port: 2381, scheme: 'HTTP' },
    probes: { liveness: '/livez', startup: '/readyz', readiness: '/readyz' },
  });
}

const flexVolumes = mount(
  'flexvolume-dir',
  '/usr/libexec/kubernetes/kubelet-plugins/volume/exec',
  false,
);

const kubeconfigs = {
  controllerManager: '/etc/kubernetes/controller-manager.conf',
  scheduler: '/etc/kubernetes/scheduler.conf',
} as const;

/** Returns the manifests of the API server, the controller manager and the scheduler, by name. */
export function controlPlaneManifests(
  cluster: ClusterConfiguration,
  { advertiseAddress: ip, bindPort }: ControlPlaneMachine,
  hasExternalCa = false,
): Readonly<Record<'kube-apiserver' | 'kube-controller-manager' | 'kube-scheduler', string>> {
  const { certificatesDir: pki, networking } = cluster;
  const { podSubnet, serviceSubnet, dnsDomain } = networking;
  const images = imagesOf(cluster);
  const certificates = [mount('ca-certs', '/etc/ssl/certs'), mount('k8s-certs', pki)];
  return {
    'kube-apiserver': staticPod(cluster, {
      name: 'kube-apiserver',
      image: images['kube-apiserver'],
      args: {
        'advertise-address': ip,
        'allow-privileged': 'true',
        'authorization-mode': 'Node,RBAC',
        'client-ca-file': `${pki}/ca.crt`,
        'enable-admission-plugins': 'NodeRestriction',
        'enable-bootstrap-token-auth': 'true',
        'etcd-cafile': `${pki}/etcd/ca.crt`,
        'etcd-certfile': `${pki}/apiserver-etcd-client.crt`,
        'etcd-keyfile': `${pki}/apiserver-etcd-client.key`,
        'etcd-servers': 'https://127.0.0.1:2379',
        'kubelet-client-certificate': `${pki}/apiserver-kubelet-client.crt`,
        'kubelet-client-key': `${pki}/apiserver-kubelet-client.key`,
        'kubelet-preferred-address-types': 'InternalIP,ExternalIP,Hostname',
        'proxy-client-cert-file': `${pki}/front-proxy-client.crt`,
        'proxy-client-key-file': `${pki}/front-proxy-client.key`,
        'requestheader-allowed-names': 'front-proxy-client',
        'requestheader-client-ca-file': `${pki}/front-proxy-ca.crt`,
        'requestheader-extra-headers-prefix': 'X-Remote-Extra-',
        'requestheader-group-headers': 'X-Remote-Group',
        'requestheader-username-headers': 'X-Remote-User',
        'secure-port': String(bindPort),
        'service-account-issuer': `https://kubernetes.default.svc.${dnsDomain}`,
        'service-account-key-file': `${pki}/sa.pub`,
        'service-account-signing-key-file': `${pki}/sa.key`,
        'service-cluster-ip-range': serviceSubnet,
        'tls-cert-file': `${pki}/apiserver.crt`,
        'tls-private-key-file': `${pki}/apiserver.key`,
      },
      own: cluster.apiServer,
      cpu: '250m',
      annotations: {
        'kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint': `${ip}:${bindPort}`,
      },
      mounts: certificates,
      health: { host: ip, port: bindPort, scheme: 'HTTPS' },
      probes: { liveness: '/livez', readiness: '/readyz' },
    }),
    'kube-controller-manager': staticPod(cluster, {
      name: 'kube-controller-manager',
      image: images['kube-controller-manager'],
      args: {
        ...(podSubnet === undefined
          ? {}
          : {
              'allocate-node-cidrs': 'true',
              'cluster-cidr': podSubnet,
              'service-cluster-ip-range': serviceSubnet,
            }),
        'authentication-kubeconfig': kubeconfigs.controllerManager,
        'authorization-kubeconfig': kubeconfigs.controllerManager,
        'bind-address': '127.0.0.1',
        'client-ca-file': `${pki}/ca.crt`,
        'cluster-name': cluster.clusterName,
        'cluster-signing-cert-file': hasExternalCa ? '' : `${pki}/ca.crt`,
        'cluster-signing-key-file': hasExternalCa ? '' : `${pki}/ca.key`,
        controllers: '*,bootstrapsigner,tokencleaner',
        kubeconfig: kubeconfigs.controllerManager,
        'leader-elect': 'true',
        'requestheader-client-ca-file': `${pki}/front-proxy-ca.crt`,
        'root-ca-file': `${pki}/ca.crt`,
        'service-account-private-key-file': `${pki}/sa.key`,
        'use-service-account-credentials': 'true',
      },
      own: cluster.controllerManager,
      cpu: '200m',
      mounts: [
        ...certificates,
        ...(releaseHas(cluster.kubeadmRelease, 'kubeadmDropsFlexVolumes') ? [] : [flexVolumes]),
        mount('kubeconfig', kubeconfigs.controllerManager),
      ],
      health: { host: '127.0.0.1', port: 10257, scheme: 'HTTPS' },
      probes: { liveness: '/healthz' },
    }),
    'kube-scheduler': staticPod(cluster, {
      name: 'kube-scheduler',
      image: images['kube-scheduler'],
      args: {
        'authentication-kubeconfig': kubeconfigs.scheduler,
        'authorization-kubeconfig': kubeconfigs.scheduler,
        'bind-address': '127.0.0.1',
        kubeconfig: kubeconfigs.scheduler,
        'leader-elect': 'true',
      },
      own: cluster.scheduler,
      cpu: '100m',
      mounts: [mount('kubeconfig', kubeconfigs.scheduler)],
      health: { host: '127.0.0.1', port: 10259, scheme: 'HTTPS' },
      probes: { liveness: '/livez', readiness: '/readyz' },
    }),
  };
}
