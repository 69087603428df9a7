/**
 * The configuration of `kubeadm init` and `join`, in the shape of kubeadm.k8s.io/v1beta4. All
 * phases derive their output from it. The defaults are kubeadm's
 * (cmd/kubeadm/app/apis/kubeadm/v1beta4/defaults.go).
 */
import type { JsonObject } from '../../lib/json.ts';
import { writeSortedYaml } from '../../lib/yaml/write.ts';
import { minors, componentsOf, minorNumberOf } from '../../lib/kubernetes/releases.ts';

/** One argument of a component, as v1beta4 lists them. */
export interface Argument {
  readonly name: string;
  readonly value: string;
}

/** An extra host directory or file to mount into a component. */
export interface HostPathMount {
  readonly name: string;
  readonly hostPath: string;
  readonly mountPath: string;
  readonly readOnly?: boolean;
  readonly pathType?: string;
}

/** The settings of a control plane component. */
export interface ComponentConfiguration {
  readonly extraArgs?: readonly Argument[];
  readonly extraEnvs?: readonly Argument[];
  readonly extraVolumes?: readonly HostPathMount[];
  readonly certSANs?: readonly string[];
}

/** Overrides a component's image. */
interface ImageMeta {
  readonly imageRepository?: string;
  readonly imageTag?: string;
}

/** The cluster-wide configuration, stored in the ConfigMap kubeadm-config. */
export interface ClusterConfiguration {
  readonly apiServer: ComponentConfiguration;
  readonly caCertificateValidityPeriod: string;
  readonly certificateValidityPeriod: string;
  readonly certificatesDir: string;
  readonly clusterName: string;
  /** The user's documents for the kubelet and kube-proxy. Each has its own ConfigMap. */
  readonly componentConfigs?: { readonly kubelet?: JsonObject; readonly proxy?: JsonObject };
  readonly controlPlaneEndpoint?: string;
  readonly controllerManager: ComponentConfiguration;
  readonly dns: ImageMeta & { readonly disabled?: boolean };
  readonly encryptionAlgorithm: string;
  readonly etcd: {
    readonly local: ComponentConfiguration &
      ImageMeta & {
        readonly dataDir: string;
        readonly serverCertSANs?: readonly string[];
        readonly peerCertSANs?: readonly string[];
      };
  };
  readonly featureGates?: Readonly<Record<string, boolean>>;
  readonly imageRepository: string;
  /** The release of the kubeadm that reads this configuration. It is not stored. */
  readonly kubeadmRelease: string;
  readonly kubernetesVersion: string;
  readonly networking: {
    readonly dnsDomain: string;
    readonly podSubnet?: string;
    readonly serviceSubnet: string;
  };
  readonly proxy: { readonly disabled?: boolean };
  readonly scheduler: ComponentConfiguration;
}

/** The machine on which a control plane runs. */
export interface ControlPlaneMachine {
  /** Its Node's name. */
  readonly node: string;
  readonly advertiseAddress: string;
  readonly bindPort: number;
}

export const defaultCertificatesDir = '/etc/kubernetes/pki';
const defaultRepository = 'registry.k8s.io';

/** Returns a kubeadm's default configuration. It has no podSubnet, which flannel needs. */
export const defaultCluster = (release: string): ClusterConfiguration => ({
  apiServer: {},
  caCertificateValidityPeriod: '87600h0m0s',
  certificateValidityPeriod: '8760h0m0s',
  certificatesDir: defaultCertificatesDir,
  clusterName: 'kubernetes',
  controllerManager: {},
  dns: {},
  encryptionAlgorithm: 'RSA-2048',
  etcd: { local: { dataDir: '/var/lib/etcd' } },
  imageRepository: defaultRepository,
  kubeadmRelease: release,
  kubernetesVersion: release,
  networking: { dnsDomain: 'cluster.local', serviceSubnet: '10.96.0.0/12' },
  proxy: {},
  scheduler: {},
});

/** Returns the YAML of `kubeadm config print` and of the ConfigMap, with sorted keys. */
export function clusterYaml({
  componentConfigs: _configs,
  kubeadmRelease: _release,
  ...cluster
}: ClusterConfiguration): string {
  const document = {
    ...cluster,
    apiVersion: 'kubeadm.k8s.io/v1beta4',
    kind: 'ClusterConfiguration',
  };
  return writeSortedYaml(document);
}

/** Returns the API's URL for clients: the controlPlaneEndpoint, or else this machine's address. */
export function serverUrlOf(
  { controlPlaneEndpoint }: Pick<ClusterConfiguration, 'controlPlaneEndpoint'>,
  { advertiseAddress, bindPort }: Omit<ControlPlaneMachine, 'node'>,
): string {
  if (controlPlaneEndpoint === undefined) return `https://${advertiseAddress}:${bindPort}`;
  return /:\d+$/.test(controlPlaneEndpoint)
    ? `https://${controlPlaneEndpoint}`
    : `https://${controlPlaneEndpoint}:${bindPort}`;
}

/** Returns the n-th address of a range. The API's Service has the first, and DNS the tenth. */
export function addressIn(range: string, offset: number): string {
  const [network = '0.0.0.0'] = range.split('/');
  const number = network.split('.').reduce((sum, part) => sum * 256 + Number(part), 0) + offset;
  return [24, 16, 8, 0].map((by) => Math.floor(number / 2 ** by) % 256).join('.');
}

/** Returns the release that comes with a cluster's etcd. kubeadm knows none after its own. */
export function etcdReleaseOf(cluster: ClusterConfiguration): string {
  const { kubernetesVersion: wanted, kubeadmRelease: own, etcd } = cluster;
  const pinned = minors.find((minor) => componentsOf(minor).etcd === etcd.local.imageTag);
  return pinned ?? (minorNumberOf(wanted) < minorNumberOf(own) ? wanted : own);
}

/** Returns the images of a control plane and its add-ons, in kubeadm's order. */
export function imagesOf(cluster: ClusterConfiguration): {
  readonly [name in ImageName]: string;
} {
  const { imageRepository, kubernetesVersion, dns, etcd } = cluster;
  const { coredns, pause } = componentsOf(cluster.kubeadmRelease);
  const etcdTag = etcd.local.imageTag ?? componentsOf(etcdReleaseOf(cluster)).etcd;
  const own = (name: string) => `${imageRepository}/${name}:${kubernetesVersion}`;
  const dnsRepository =
    dns.imageRepository ??
    (imageRepository === defaultRepository ? `${imageRepository}/coredns` : imageRepository);
  return {
    'kube-apiserver': own('kube-apiserver'),
    'kube-controller-manager': own('kube-controller-manager'),
    'kube-scheduler': own('kube-scheduler'),
    'kube-proxy': own('kube-proxy'),
    coredns: `${dnsRepository}/coredns:${dns.imageTag ?? coredns}`,
    pause: `${imageRepository}/pause:${pause}`,
    etcd: `${etcd.local.imageRepository ?? imageRepository}/etcd:${etcdTag}`,
  };
}

type ImageName =
  | 'kube-apiserver'
  | 'kube-controller-manager'
  | 'kube-scheduler'
  | 'kube-proxy'
  | 'coredns'
  | 'pause'
  | 'etcd';
