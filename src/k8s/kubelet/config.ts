/**
 * The kubelet's configuration: its flags, /var/lib/kubelet/config.yaml and
 * /etc/kubernetes/kubelet.conf in one typed object. Upstream: pkg/kubelet/apis/config/types.go.
 */
import type { Endpoint } from '../../host/index.ts';
import type { Credential, VerifyOptions } from '../client/wire.ts';

export interface KubeletConfig {
  readonly nodeName: string;
  readonly nodeIp: string;
  /** The API server; undefined runs static Pods only. */
  readonly server: Endpoint | undefined;
  readonly credential: Credential | undefined;
  readonly trust?: VerifyOptions | undefined;
  /** Whether the kubelet renews its own certificate. */
  readonly rotatesCertificates?: boolean;
  readonly clusterDns: readonly string[];
  readonly clusterDomain: string;
  /** The directory of static Pod manifests; undefined for none. */
  readonly staticPodPath: string | undefined;
  readonly maxPods: number;
  /** Labels and taints that it registers its Node with, besides the standard ones. */
  readonly nodeLabels: Readonly<Record<string, string>>;
  readonly registerWithTaints: readonly NodeTaint[];
  /** Subtracted from the capacity to get the allocatable memory. */
  readonly evictionHardMemoryBytes: number;
  readonly port: number;
  readonly healthzPort: number;
  /** The read-only port, which has neither TLS nor authentication. */
  readonly readOnlyPort?: number;
  readonly isAnonymousAllowed: boolean;
  /** `Webhook` or `AlwaysAllow`. */
  readonly authorizationMode: string;
  /** The host file that the resolv.conf of Pods is based on. */
  readonly resolvConf: string;
  readonly version: string;
  /** The cgroup driver: `systemd` or `cgroupfs`. */
  readonly cgroupDriver: string;
}

export interface NodeTaint {
  readonly key: string;
  readonly value?: string;
  readonly effect: string;
}

/** Completes a configuration with kubeadm's defaults. */
export function kubeletConfig(
  own: Partial<KubeletConfig> & Pick<KubeletConfig, 'nodeName' | 'nodeIp'>,
): KubeletConfig {
  return {
    server: undefined,
    credential: {
      type: 'certificate',
      commonName: `system:node:${own.nodeName}`,
      organizations: ['system:nodes'],
    },
    clusterDns: ['10.96.0.10'],
    clusterDomain: 'cluster.local',
    staticPodPath: '/etc/kubernetes/manifests',
    maxPods: 110,
    nodeLabels: {},
    registerWithTaints: [],
    evictionHardMemoryBytes: 100 * 1024 * 1024,
    port: 10250,
    healthzPort: 10_248,
    isAnonymousAllowed: false,
    authorizationMode: 'Webhook',
    resolvConf: '/etc/resolv.conf',
    version: 'v1.33.1',
    cgroupDriver: 'systemd',
    ...own,
  };
}

/** The kubelet's periods and timeouts in ms, with upstream's names. */
export const timing = {
  genericPlegRelistPeriod: 1_000,
  plegRelistThreshold: 180_000,
  /**
   * The interval of runtime status checks, and how long they may fail before the runtime is down.
   */
  runtimeStatusPeriod: 5_000,
  runtimeSyncThreshold: 30_000,
  backOffPeriod: 10_000,
  maxContainerBackOff: 300_000,
  /** A container that ran for this long restarts with a fresh backoff. */
  backOffReset: 600_000,
  resyncInterval: 60_000,
  nodeStatusUpdateFrequency: 10_000,
  nodeStatusReportFrequency: 300_000,
  nodeStatusUpdateRetry: 5,
  nodeLeaseRenewInterval: 10_000,
  evictionMonitoringPeriod: 10_000,
  fileCheckFrequency: 20_000,
  /** The time to mount volumes: the reconciler's period plus the waiter's. */
  mountWait: 300,
  minimumGracePeriod: 2_000,
} as const;
