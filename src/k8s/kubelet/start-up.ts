/**
 * Reads the kubelet's flags, configuration files and kubeconfig at start-up. If something is missing
 * or invalid, the kubelet logs the error and exits, and systemd restarts it. Upstream:
 * cmd/kubelet/app/server.go.
 */
import type { Process } from '../../host/index.ts';
import { isIp } from '../../host/net/address.ts';
import { reportNotSimulated } from '../../host/notes/not-simulated.ts';
import { runtimeOf } from '../../host/runtime/index.ts';
import { parseGoDuration } from '../../lib/go/duration.ts';
import { goQuote } from '../../lib/go/text.ts';
import { settingsOfFields } from '../../lib/settings.ts';
import { parseCommandLine } from '../client/command-line.ts';
import { joinGates, reportFeatureGates } from '../client/feature-gates.ts';
import { klog } from '../client/klog.ts';
import { releaseOf } from '../client/release.ts';
import { settingsAt } from '../../lib/kubernetes/release-settings.ts';
import { type BootstrapPaths, loadClientConfig } from './client-config.ts';
import { type ConfigValues, entriesOf, mergeDropIns, readConfigFile } from './config-file.ts';
import {
  applyFlags,
  type Flags,
  isMapFlag,
  legacyDefaults,
  parseNodeLabels,
} from './config-flags.ts';
import { parseReserved, parseThresholds } from './config-resources.ts';
import { configProblem } from './config-validation.ts';
import { type KubeletConfig, kubeletConfig } from './config.ts';
import { kubeletFlags } from './flags.ts';
import {
  cgroupProblem,
  runtimeEndpointProblem,
  swapProblem,
  tuneKernel,
  cgroupVersionProblem,
} from './host-checks.ts';
import { reservationProblem } from './node-resources.ts';
import { prepareServingCertificate, servingKeyPairProblem } from './serving-certificate.ts';
import { kubeletSettings } from './settings.ts';
import { hugePagesOf } from '../../host/kernel-facts/huge-pages.ts';
import { cpuPolicyProblem, prepareCpuCheckpoint } from './cpu-manager.ts';
import { gatesProblem } from '../client/feature-gate-validation.ts';

/** Why the kubelet cannot start. */
export interface StartError {
  /** The text to log. */
  readonly error: string;
  /** The location and message of the log line, if they are not those of a failed command. */
  readonly prefix?: readonly [location: string, message: string];
  readonly isPanic?: boolean;
}

/**
 * The result of start-up: a complete configuration, a configuration that still needs TLS bootstrap,
 * or an error.
 */
export type KubeletStart =
  | KubeletConfig
  | { readonly anonymous: KubeletConfig; readonly paths: BootstrapPaths }
  | StartError;

const failed = (problem: string): StartError => ({ error: `failed to run Kubelet: ${problem}` });

/** Reads flags and files. */
export function readKubeletConfig(process: Process): KubeletStart {
  const flags = parseCommandLine(process.args, settingsAt(kubeletFlags, releaseOf(process)));
  if (typeof flags === 'string') {
    const isCommand = flags.startsWith('unknown command');
    return { error: isCommand ? flags : `failed to parse kubelet flag: ${flags}` };
  }
  const wrong = gatesProblem(process, flags.get('feature-gates') ?? '');
  if (wrong !== undefined)
    return { error: `failed to set feature gates from initial flags-based config: ${wrong}` };
  const labelText = flags.get('node-labels');
  const nodeLabels = labelText === undefined ? {} : parseNodeLabels(labelText);
  if (typeof nodeLabels === 'string')
    return { error: `failed to validate kubelet flags: ${nodeLabels}` };
  const values = readValues(process, flags);
  if ('error' in values) return values;
  const hostname = process.files.read('/etc/hostname') ?? process.machine.name;
  const nodeName = (flags.get('hostname-override') || hostname).trim().toLowerCase();
  return buildConfig(process, flags, values, { nodeName, nodeLabels });
}

/** Merges the configuration file, the drop-in files and the flags, and validates the result. */
function readValues(process: Process, flags: Flags): ConfigValues | StartError {
  const path = flags.get('config');
  const values = path ? readConfigFile(process, path) : legacyDefaults();
  if (typeof values === 'string') return { error: values };
  const directory = flags.get('config-dir');
  const unmerged = directory ? mergeDropIns(process, directory, values) : undefined;
  if (unmerged !== undefined) return { error: `failed to merge kubelet configs: ${unmerged}` };
  const gates = joinGates(entriesOf(values, 'featureGates'));
  const wrongGate = gatesProblem(process, gates && `${flags.get('feature-gates') ?? ''},${gates}`);
  if (wrongGate !== undefined) {
    const merging = 'failed to merge global and in-flight KubeletConfiguration';
    return { error: `${merging} while setting defaults, error: ${wrongGate}`, isPanic: true };
  }
  const inFiles = new Map(values);
  const malformed = applyFlags(flags, values);
  if (malformed !== undefined) return { error: `failed to parse kubelet flag: ${malformed}` };
  const error =
    configProblem(values, releaseOf(process)) ??
    cgroupVersionProblem(process, values.get('failCgroupV1'));
  if (error !== undefined) return { error };
  // The entries of a map flag are reported one by one, as the file's are.
  const fields = [...values]
    .filter(
      ([name, value]) => inFiles.get(name) === value || /^(eviction|\w+Reserved)\w*\./.test(name),
    )
    .map(([name, value]) => ({ path: name, value, type: undefined }));
  reportNotSimulated(process, kubeletSettings, settingsOfFields(fields));
  reportFeatureGates(process, joinGates(entriesOf(values, 'featureGates')));
  reportNotSimulated(
    process,
    kubeletFlags,
    [...flags].filter(([flag]) => !isMapFlag(flag)),
  );
  return values;
}

function buildConfig(
  process: Process,
  flags: Flags,
  values: ConfigValues,
  node: Pick<KubeletConfig, 'nodeName' | 'nodeLabels'>,
): KubeletStart {
  const { files, machine } = process;
  const given = fieldsOf(values, machine.description.cpus);
  const tlsCertFile = prepareServingCertificate(process, node.nodeName, values);
  const authority = given.clientCaFile;
  if (authority && files.read(authority) === undefined) {
    const missing = `${authority}: open ${authority}: no such file or directory`;
    const error = `failed to construct kubelet dependencies: unable to load client CA file ${missing}`;
    return { error };
  }
  const provider = flags.get('cloud-provider');
  if (provider && provider !== 'external') {
    return failed(
      `cloud provider ${goQuote(provider)} was specified, but built-in cloud providers are disabled. ` +
        'Please set --cloud-provider=external and migrate to an external cloud provider',
    );
  }
  const paths = {
    kubeconfig: flags.get('kubeconfig') ?? '',
    bootstrap: flags.get('bootstrap-kubeconfig') ?? '',
  };
  const client = loadClientConfig(process, paths);
  if (typeof client === 'string') return failed(client);
  const problem = authProblem(values, client !== undefined) ?? machineProblem(process, values);
  if (problem !== undefined) return failed(problem);
  const reserved = parseReserved(values, machine.description.cpus);
  if (typeof reserved === 'string') return failed(reserved);
  const policyProblem = cpuPolicyProblem(values, reserved['cpu']);
  if (policyProblem !== undefined) return failed(policyProblem);
  const evictionThresholds = parseThresholds(values, flags.get('eviction-hard') === '');
  if (typeof evictionThresholds === 'string') return failed(evictionThresholds);
  const nodeIp = flags.has('node-ip')
    ? parseNodeIp(process, flags.get('node-ip') ?? '')
    : undefined;
  if (typeof nodeIp === 'object') return nodeIp;
  logCgroupDriver(process, given.cgroupDriver);
  const config = kubeletConfig({
    ...node,
    ...given,
    nodeIp: nodeIp ?? machine.description.ip,
    version: releaseOf(process),
    server: client?.server,
    credential: client?.credential,
    trust: client?.trust,
    staticPodPath: (values.get('staticPodPath') as string | undefined) || undefined,
    tlsCertFile,
    reserved,
    evictionThresholds,
    hugePages: hugePagesOf(machine),
    values,
  });
  const error =
    prepareCpuCheckpoint(files, values, machine.description.cpus) ??
    reservationProblem({ machine, config }) ??
    tuneKernel(files, values.get('protectKernelDefaults') === true);
  if (error !== undefined)
    return { error, prefix: ['kubelet.go:1643', 'Failed to start ContainerManager'] };
  const unreadable = servingKeyPairProblem(files, values);
  if (unreadable !== undefined)
    return { error: unreadable, prefix: ['server.go:186', 'Failed to listen and serve'] };
  return client?.needsBootstrap ? { anonymous: config, paths } : config;
}

/** Converts the plain fields. As in Go, a zero usually selects the default. */
function fieldsOf(values: ConfigValues, cpus: number): Partial<KubeletConfig> {
  const number = (path: string) => values.get(path) as number | undefined;
  const ms = (path: string) =>
    Math.max(0, parseGoDuration(String(values.get(path))) ?? 0) || undefined;
  const updateMs = ms('nodeStatusUpdateFrequency');
  const perCore = cpus * (number('podsPerCore') || Infinity);
  const isParallel = values.get('serializeImagePulls') === false;
  const fields: { readonly [K in keyof KubeletConfig]?: unknown } = {
    cgroupDriver: values.get('cgroupDriver') === 'systemd' ? 'systemd' : 'cgroupfs',
    clusterDns: ((values.get('clusterDNS') ?? []) as string[]).filter(isIp),
    clusterDomain: values.get('clusterDomain') ?? '',
    resolvConf: values.get('resolvConf'),
    maxPods: Math.min(number('maxPods') || 110, perCore),
    registerWithTaints: values.get('registerWithTaints'),
    staticPodUrl: values.get('staticPodURL') || undefined,
    providerId: values.get('providerID') || undefined,
    rotatesCertificates: values.get('rotateCertificates'),
    evictionMaxPodGraceSeconds: number('evictionMaxPodGracePeriod'),
    pressureTransitionMs: ms('evictionPressureTransitionPeriod'),
    imageGcHighPercent: number('imageGCHighThresholdPercent'),
    imageGcLowPercent: number('imageGCLowThresholdPercent'),
    maxRestartBackOffMs: ms('crashLoopBackOff.maxContainerRestartPeriod'),
    imageMinimumGcAgeMs: ms('imageMinimumGCAge'),
    maxParallelImagePulls: number('maxParallelImagePulls') ?? (isParallel ? Infinity : 1),
    allowedUnsafeSysctls: values.get('allowedUnsafeSysctls'),
    isSeccompDefault: values.get('seccompDefault'),
    // A shorter period would slow down the whole simulation.
    nodeStatusUpdateMs: updateMs && Math.max(1_000, updateMs),
    nodeStatusReportMs: ms('nodeStatusReportFrequency') ?? updateMs,
    address: values.get('address') || undefined,
    port: number('port') || undefined,
    healthzAddress: values.get('healthzBindAddress') || undefined,
    healthzPort: number('healthzPort'),
    readOnlyPort: number('readOnlyPort'),
    hasDebuggingHandlers: values.get('enableDebuggingHandlers'),
    clientCaFile: values.get('authentication.x509.clientCAFile') ?? '',
    acceptsTokens: values.get('authentication.webhook.enabled'),
    isAnonymousAllowed: values.get('authentication.anonymous.enabled'),
    authorizationMode: values.get('authorization.mode') || undefined,
  };
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined));
}

/** containerd 2 tells the kubelet its cgroup driver, so the kubelet's own setting is not used. */
function logCgroupDriver(process: Process, driver: string | undefined): void {
  if (driver === 'systemd' || runtimeOf(process.machine)?.unreportedCgroupDriver !== undefined)
    return;
  klog(
    process,
    'I',
    'server.go:1444',
    '"Using cgroup driver setting received from the CRI runtime"',
  );
}

/** The webhooks need an API server. */
function authProblem(values: ConfigValues, hasClient: boolean): string | undefined {
  const mode = (values.get('authorization.mode') || 'Webhook') as string;
  if (!hasClient && values.get('authentication.webhook.enabled') !== false)
    return 'no client provided, cannot use webhook authentication';
  if (mode !== 'Webhook' && mode !== 'AlwaysAllow') return `unknown authorization mode ${mode}`;
  return mode === 'Webhook' && !hasClient
    ? 'no client provided, cannot use webhook authorization'
    : undefined;
}

function machineProblem(process: Process, values: ConfigValues): string | undefined {
  const endpoint = values.get('containerRuntimeEndpoint') as string | undefined;
  return (
    runtimeEndpointProblem(process.machine, endpoint || 'unix:///run/containerd/containerd.sock') ??
    cgroupProblem(process) ??
    (values.get('failSwapOn') === false ? undefined : swapProblem(process))
  );
}

/** Returns the address of `--node-ip`, or undefined if it leaves the choice to the kubelet. */
function parseNodeIp(process: Process, text: string): string | StartError | undefined {
  const words = text.split(',').map((word) => word.trim());
  const ips = words.filter((word) => isIp(word) || /^[\da-f]*:[\da-f:]+$/i.test(word));
  const invalid = words.filter((word) => word !== '' && !ips.includes(word));
  if (invalid.length > 0) {
    const ignoring = '"Could not parse some node IP(s), ignoring them"';
    klog(process, 'I', 'server.go:1246', `${ignoring} IPs=${JSON.stringify(invalid)}`);
  }
  if (ips.length > 2 || (ips.length === 2 && ips.filter(isIp).length !== 1)) {
    const rule = 'must contain either a single IP or a dual-stack pair of IPs';
    return failed(`bad --node-ip ${goQuote(text)}: ${rule}`);
  }
  // No machine has an IPv6 address, so the Node's status will report one as not found.
  const ip = ips.find((one) => !isIp(one)) ?? ips[0];
  return ip === '0.0.0.0' || ip === '::' ? undefined : ip;
}
