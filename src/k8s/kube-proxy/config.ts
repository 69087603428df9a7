/**
 * Reads kube-proxy's flags and configuration file. Upstream: pkg/proxy/apis/config,
 * cmd/kube-proxy/app/options.go. kubeadm sets
 * `--config=/var/lib/kube-proxy/config.conf --hostname-override=$(NODE_NAME)`.
 */
import type { Endpoint, Files, Process } from '../../host/index.ts';
import { reportNotSimulated } from '../../host/notes/not-simulated.ts';
import { parseBool } from '../../lib/go/strconv.ts';
import { goQuote } from '../../lib/go/text.ts';
import { isObject } from '../../lib/json.ts';
import { listConfigFields, settingsOfFields } from '../../lib/settings.ts';
import { YamlError } from '../../lib/yaml/index.ts';
import { inClusterConfig } from '../client/in-cluster.ts';
import { type ClientConfig, clientConfig, parseKubeconfig } from '../client/index.ts';
import { klog } from '../client/klog.ts';
import { readYaml } from '../client/read-yaml.ts';
import { fieldOfFlag } from './flags.ts';
import { proxySettings } from './settings.ts';
import { decodingProblem, splitList, validationProblem } from './validation.ts';
import { gatesProblem } from '../client/feature-gate-validation.ts';
import { joinGates, reportFeatureGates } from '../client/feature-gates.ts';

export interface ProxyConfig {
  readonly client: ClientConfig;
  readonly qps: number;
  readonly burst: number;
  readonly nodeName: string;
  /** The configured mode, or `''`. Every mode runs as `iptables`. */
  readonly mode: string;
  readonly clusterCidr: string | undefined;
  readonly isMasqueradingAll: boolean;
  /** The address ranges on which node ports are open, or `primary`. Empty means all addresses. */
  readonly nodePortRanges: readonly string[];
  readonly hasLocalhostNodePorts: boolean;
  readonly health: Endpoint;
  readonly metrics: Endpoint;
}

/** The fields of the configuration by their paths, as text. */
type FieldValues = ReadonlyMap<string, string>;

/** Returns the configuration, or an error message. */
export function readConfig(process: Process, flags: FieldValues): ProxyConfig | string {
  const at = flags.get('config');
  // With a file, the real kube-proxy ignores the flags that set the same fields.
  const values = at === undefined ? fieldsOfFlags(flags) : readFile(process, at);
  if (typeof values === 'string') return `failed complete: ${values}`;
  const problem = validationProblem(values);
  if (problem !== undefined) return `failed validate: ${problem}`;
  const client = clientOf(process, values.get('clientConnection.kubeconfig'));
  if (typeof client === 'string') return client;
  const mode = values.get('mode') ?? '';
  const isOn = (path: string) => parseBool(values.get(path) ?? '');
  return {
    client,
    qps: Number(values.get('clientConnection.qps')) || 5,
    burst: Number(values.get('clientConnection.burst')) || 10,
    nodeName: (
      flags.get('hostname-override') ||
      values.get('hostnameOverride') ||
      process.machine.name
    ).toLowerCase(),
    mode,
    clusterCidr: splitList(values.get('clusterCIDR') ?? '').find((range) => !range.includes(':')),
    isMasqueradingAll: isOn(`${mode === 'nftables' ? mode : 'iptables'}.masqueradeAll`) ?? false,
    nodePortRanges: splitList(values.get('nodePortAddresses') ?? ''),
    hasLocalhostNodePorts: isOn('iptables.localhostNodePorts') ?? true,
    health: endpointOf(values.get('healthzBindAddress') || '0.0.0.0', 10_256),
    metrics: endpointOf(values.get('metricsBindAddress') || '127.0.0.1', 10_249),
  };
}

const fieldsOfFlags = (flags: FieldValues): FieldValues =>
  new Map([...flags].map(([flag, value]) => [fieldOfFlag(flag) ?? '', value]));

/** Decodes the file, and reports the fields that are not simulated. */
function readFile(process: Process, path: string): FieldValues | string {
  const text = process.files.read(path);
  if (text === undefined) return `open ${path}: no such file or directory`;
  const config = decode(text);
  if (typeof config === 'string') return `failed to decode: ${config}`;
  const fields = listConfigFields(proxySettings, config);
  const gates = joinGates(Object.entries(config['featureGates'] ?? {}));
  const problem =
    fields.map(decodingProblem).find((one) => one !== undefined) ?? gatesProblem(process, gates);
  if (problem !== undefined) return problem;
  const unknown = fields.filter(({ type }) => type === undefined);
  if (unknown.length > 0) {
    const error = `strict decoding error: ${unknown.map((one) => `unknown field "${one.path}"`).join(', ')}`;
    const message = `"Using lenient decoding as strict decoding failed" err=${goQuote(error)}`;
    klog(process, 'I', 'options.go:498', message);
  }
  const values = new Map(fields.map((field) => [field.path, String(field.value)]));
  // An invalid configuration gets its error instead.
  if (validationProblem(values) === undefined) {
    reportNotSimulated(process, proxySettings, settingsOfFields(fields));
    reportFeatureGates(process, gates);
  }
  return values;
}

function decode(text: string): Readonly<Record<string, unknown>> | string {
  try {
    const config = readYaml(text);
    if (!isObject(config) || config['kind'] === undefined)
      return `Object 'Kind' is missing in '${text}'`;
    const { kind, apiVersion } = config;
    if (apiVersion === undefined) return `Object 'apiVersion' is missing in '${text}'`;
    if (kind === 'KubeProxyConfiguration' && apiVersion === 'kubeproxy.config.k8s.io/v1alpha1')
      return config;
    return `no kind ${JSON.stringify(kind)} is registered for version ${JSON.stringify(apiVersion)} in scheme "pkg/proxy/apis/config/scheme/scheme.go:29"`;
  } catch (error) {
    if (error instanceof YamlError) return error.message;
    throw error;
  }
}

function clientOf(process: Process, path: string | undefined): ClientConfig | string {
  if (path === undefined || path === '') return inClusterConfig(process);
  const text = process.files.read(path);
  if (text === undefined) return `stat ${path}: no such file or directory`;
  const config = clientConfig(parseKubeconfig(text));
  if (config === undefined) return `invalid configuration: ${path}`;
  const token = config.credential === undefined ? tokenOf(text, process.files) : undefined;
  return token === undefined ? config : { ...config, credential: { type: 'token', token } };
}

/** Reads the ServiceAccount token from the `tokenFile` in kubeadm's kubeconfig for kube-proxy. */
function tokenOf(text: string, files: Files): string | undefined {
  const { users = [] } = readYaml(text) as {
    users?: readonly { readonly user?: { readonly tokenFile?: string } }[];
  };
  const path = users.find(({ user }) => user?.tokenFile !== undefined)?.user?.tokenFile;
  return path === undefined ? undefined : files.read(path)?.trim();
}

/** Parses `ip` or `ip:port`. An IPv6 address stands for all addresses. */
function endpointOf(address: string, defaultPort: number): Endpoint {
  const [, ip, port] = /^(?:([\d.]+)|\[.*\])(?::(\d+))?$/.exec(address) ?? [];
  return { ip: ip ?? '0.0.0.0', port: Number(port ?? defaultPort) };
}
