/**
 * Reads /var/lib/kubelet/config.yaml, a KubeletConfiguration. An unknown field only causes a
 * warning; a value of the wrong type is an error. Upstream: pkg/kubelet/kubeletconfig
 * (configfiles.go, codec.go), kubelet/config/v1beta1/types.go.
 */
import { goQuote } from '../../lib/go/text.ts';
import type { YamlError } from '../../lib/yaml/index.ts';
import type { Files } from '../../host/index.ts';
import { readYaml } from '../client/read-yaml.ts';
import type { NodeTaint } from './config.ts';

/** The fields that have an effect in the simulation. */
export interface KubeletConfiguration {
  readonly authentication?: {
    readonly anonymous?: { readonly enabled?: boolean };
    readonly x509?: { readonly clientCAFile?: string };
  };
  readonly authorization?: { readonly mode?: string };
  readonly cgroupDriver?: string;
  readonly clusterDNS?: readonly string[];
  readonly clusterDomain?: string;
  readonly containerRuntimeEndpoint?: string;
  readonly evictionHard?: Readonly<Record<string, string>>;
  readonly failSwapOn?: boolean;
  readonly healthzPort?: number;
  readonly maxPods?: number;
  readonly port?: number;
  readonly readOnlyPort?: number;
  readonly registerWithTaints?: readonly NodeTaint[];
  readonly resolvConf?: string;
  readonly rotateCertificates?: boolean;
  readonly staticPodPath?: string;
  readonly tlsCertFile?: string;
}

const types: Readonly<Record<string, string>> = {
  authentication: 'v1beta1.KubeletAuthentication',
  authorization: 'v1beta1.KubeletAuthorization',
  cgroupDriver: 'string',
  clusterDNS: '[]string',
  clusterDomain: 'string',
  containerRuntimeEndpoint: 'string',
  evictionHard: 'map[string]string',
  failSwapOn: 'bool',
  healthzPort: 'int32',
  maxPods: 'int32',
  port: 'int32',
  readOnlyPort: 'int32',
  registerWithTaints: '[]v1.Taint',
  resolvConf: 'string',
  rotateCertificates: 'bool',
  staticPodPath: 'string',
  tlsCertFile: 'string',
};

/** Returns the configuration and a warning to log, or an error message. */
export function readConfigFile(
  files: Files,
  path: string,
): { readonly file: KubeletConfiguration; readonly warning: string | undefined } | string {
  const text = files.read(path);
  if (text === undefined) {
    const missing = `open ${path}: no such file or directory`;
    return `failed to read kubelet config file ${goQuote(path)}, error: ${missing}`;
  }
  if (text === '') return `kubelet config file ${goQuote(path)} was empty`;
  let found: Readonly<Record<string, unknown>>;
  try {
    found = readYaml(text) as typeof found;
  } catch (problem) {
    const { message } = problem as YamlError;
    return `failed to decode: error converting YAML to JSON: ${message}`;
  }
  const problem = validateConfig(found);
  if (problem !== undefined) return `failed to decode: ${problem}`;
  const unknown = Object.keys(found).filter((name) => !(name in types) && !isField(name));
  const list = unknown.map((name) => `unknown field ${goQuote(name)}`).join(', ');
  const warning = unknown.length === 0 ? undefined : `strict decoding error: ${list}`;
  return { file: found as KubeletConfiguration, warning };
}

function validateConfig(found: Readonly<Record<string, unknown>>): string | undefined {
  const { kind, apiVersion } = found;
  const whole = JSON.stringify(found);
  if (typeof kind !== 'string') return `Object 'Kind' is missing in '${whole}'`;
  if (typeof apiVersion !== 'string') return `Object 'apiVersion' is missing in '${whole}'`;
  if (kind !== 'KubeletConfiguration' || !/^kubelet\.config\.k8s\.io\/v1beta1$/.test(apiVersion)) {
    return (
      `no kind ${goQuote(kind)} is registered for version ${goQuote(apiVersion)} in scheme ` +
      '"pkg/kubelet/apis/config/scheme/scheme.go:33"'
    );
  }
  for (const [name, type] of Object.entries(types)) {
    const given = found[name];
    if (given === undefined || given === null || goTypeFits(given, type)) continue;
    const is = Array.isArray(given) ? 'array' : typeof given === 'boolean' ? 'bool' : typeof given;
    return (
      `json: cannot unmarshal ${is} into Go struct field KubeletConfiguration.${name} ` +
      `of type ${type}`
    );
  }
  return undefined;
}

function goTypeFits(value: unknown, type: string): boolean {
  if (type === 'string') return typeof value === 'string';
  if (type === 'bool') return typeof value === 'boolean';
  if (type === 'int32') return Number.isInteger(value);
  return type.startsWith('[]') ? Array.isArray(value) : typeof value === 'object';
}

/** The other fields in kubeadm's file. */
const kubeadmFields =
  'apiVersion kind cpuManagerReconcilePeriod crashLoopBackOff ' +
  'evictionPressureTransitionPeriod fileCheckFrequency healthzBindAddress httpCheckFrequency ' +
  'imageMaximumGCAge imageMinimumGCAge logging memorySwap nodeStatusReportFrequency ' +
  'nodeStatusUpdateFrequency runtimeRequestTimeout shutdownGracePeriod ' +
  'shutdownGracePeriodCriticalPods streamingConnectionIdleTimeout syncFrequency volumeStatsAggPeriod';

const has = (names: string, name: string): boolean => ` ${names} `.includes(` ${name} `);

const isField = (name: string): boolean => has(kubeadmFields, name) || has(otherFields(), name);

const otherFields = (): string =>
  'address allowedUnsafeSysctls cgroupRoot cgroupsPerQOS configMapAndSecretChangeDetectionStrategy ' +
  'containerLogMaxFiles containerLogMaxSize containerLogMaxWorkers containerLogMonitorInterval ' +
  'contentType cpuCFSQuota cpuCFSQuotaPeriod cpuManagerPolicy cpuManagerPolicyOptions ' +
  'enableContentionProfiling enableControllerAttachDetach enableDebugFlagsHandler ' +
  'enableDebuggingHandlers enableProfilingHandler enableServer enableSystemLogHandler ' +
  'enableSystemLogQuery enforceNodeAllocatable eventBurst eventRecordQPS ' +
  'evictionMaxPodGracePeriod evictionMinimumReclaim evictionSoft evictionSoftGracePeriod ' +
  'failCgroupV1 featureGates hairpinMode imageGCHighThresholdPercent imageGCLowThresholdPercent ' +
  'imageServiceEndpoint iptablesDropBit iptablesMasqueradeBit kernelMemcgNotification ' +
  'kubeAPIBurst kubeAPIQPS kubeReserved kubeReservedCgroup kubeletCgroups ' +
  'localStorageCapacityIsolation makeIPTablesUtilChains maxOpenFiles maxParallelImagePulls ' +
  'memoryManagerPolicy memoryThrottlingFactor mergeDefaultEvictionSettings ' +
  'nodeLeaseDurationSeconds nodeStatusMaxImages oomScoreAdj podCIDR podLogsDir podPidsLimit ' +
  'podsPerCore protectKernelDefaults providerID qosReserved registerNode ' +
  'registryBurst registryPullQPS reservedMemory reservedSystemCPUs runOnce seccompDefault ' +
  'serializeImagePulls serverTLSBootstrap showHiddenMetricsForVersion ' +
  'shutdownGracePeriodByPodPriority singleProcessOOMKill staticPodURL staticPodURLHeader ' +
  'systemCgroups systemReserved systemReservedCgroup tlsCipherSuites tlsMinVersion ' +
  'tlsPrivateKeyFile topologyManagerPolicy topologyManagerPolicyOptions topologyManagerScope ' +
  'tracing userNamespaces volumePluginDir';
