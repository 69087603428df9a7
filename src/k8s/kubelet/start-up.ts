/**
 * Reads the kubelet's flags, configuration file and kubeconfig at start-up. If something is missing
 * or invalid, the kubelet logs the error and exits, and systemd restarts it. Upstream:
 * cmd/kubelet/app/server.go.
 */
import { quantityValue } from '../../api/quantity.ts';
import type { Machine, Process } from '../../host/index.ts';
import { cgroupsOf } from '../../host/kernel-facts/index.ts';
import { type ContainerRuntime, runtimeOf } from '../../host/runtime/index.ts';
import { formatTime } from '../../kernel/calendar.ts';
import { parseCommandLine } from '../client/command-line.ts';
import { type ClientConfig, clientConfig, parseKubeconfig } from '../client/kubeconfig.ts';
import { klog } from '../client/klog.ts';
import { releaseOf } from '../client/release.ts';
import { validityOf } from '../../lib/x509/verify.ts';
import { type KubeletConfiguration, readConfigFile } from './config-file.ts';
import { type KubeletConfig, kubeletConfig, type NodeTaint } from './config.ts';
import { kubeletFlags } from './flags.ts';
import { gatesProblem } from '../client/feature-gates.ts';

type Flags = ReadonlyMap<string, string>;

/** Formats a start-up error. */
const failed = (problem: string): string => `failed to run Kubelet: ${problem}`;

/**
 * The result of start-up: a complete configuration, a configuration that still needs TLS bootstrap,
 * or an error message.
 */
export type KubeletStart = KubeletConfig | { readonly anonymous: KubeletConfig } | string;

/** Reads flags and files. */
export function readKubeletConfig(process: Process): KubeletStart {
  const flags = parseCommandLine(process.args, kubeletFlags);
  if (typeof flags === 'string') {
    return flags.startsWith('unknown command') ? flags : `failed to parse kubelet flag: ${flags}`;
  }
  const gates = flags.get('feature-gates');
  const wrong = gates === undefined ? undefined : gatesProblem(gates);
  if (wrong !== undefined)
    return `failed to set feature gates from initial flags-based config: ${wrong}`;
  const path = flags.get('config') ?? '';
  const read = path === '' ? { file: {}, warning: undefined } : readConfigFile(process.files, path);
  if (typeof read === 'string') {
    return (
      `failed to load kubelet config file, path: ${path}, error: ` +
      `failed to load Kubelet config file ${path}, error ${read}`
    );
  }
  if (read.warning !== undefined) {
    const message = `"Using lenient decoding as strict decoding failed" err=${JSON.stringify(read.warning)}`;
    klog(process, 'I', 'codec.go:118', message);
  }
  return missingFile(process, flags, read.file) ?? buildConfig(process, flags, read.file);
}

/** Returns an error if the configured client CA file is missing. */
function missingFile(
  { files }: Process,
  flags: Flags,
  file: KubeletConfiguration,
): string | undefined {
  const authority = flags.get('client-ca-file') ?? file.authentication?.x509?.clientCAFile ?? '';
  if (authority === '' || files.read(authority) !== undefined) return undefined;
  return (
    'failed to construct kubelet dependencies: unable to load client CA file ' +
    `${authority}: open ${authority}: no such file or directory`
  );
}

function buildConfig(process: Process, flags: Flags, file: KubeletConfiguration): KubeletStart {
  const client = clientOf(process, flags);
  if (typeof client === 'object' && 'problem' in client) return failed(client.problem);
  const problem =
    runtimeProblem(process, flags, file) ??
    cgroupProblem(process) ??
    swapProblem(process, flags, file);
  if (problem !== undefined) return failed(problem);
  const hostname = process.files.read('/etc/hostname') ?? process.machine.name;
  const nodeName = (flags.get('hostname-override') ?? hostname).trim().toLowerCase();
  const number = (flag: string, given: number | undefined) => {
    const text = flags.get(flag);
    const value = text === undefined ? given : Number(text);
    return value === 0 ? undefined : value;
  };
  const given = {
    clusterDns: flags.get('cluster-dns')?.split(',') ?? file.clusterDNS,
    clusterDomain: flags.get('cluster-domain') ?? file.clusterDomain,
    maxPods: number('max-pods', file.maxPods),
    port: number('port', file.port),
    healthzPort: number('healthz-port', file.healthzPort),
    readOnlyPort: number('read-only-port', file.readOnlyPort),
    authorizationMode: flags.get('authorization-mode') ?? file.authorization?.mode,
    isAnonymousAllowed:
      (flags.get('anonymous-auth') ?? String(file.authentication?.anonymous?.enabled)) === 'true',
    resolvConf: flags.get('resolv-conf') ?? file.resolvConf,
    evictionHardMemoryBytes: memoryOf(flags.get('eviction-hard'), file),
  };
  const config = kubeletConfig({
    nodeName,
    version: releaseOf(process),
    cgroupDriver: flags.get('cgroup-driver') ?? file.cgroupDriver ?? 'cgroupfs',
    nodeIp: flags.get('node-ip') ?? process.machine.description.ip,
    server: client?.server,
    credential: client?.credential,
    trust: client?.trust,
    rotatesCertificates:
      (flags.get('rotate-certificates') ?? String(file.rotateCertificates)) === 'true',
    staticPodPath: flags.get('pod-manifest-path') ?? file.staticPodPath,
    nodeLabels: Object.fromEntries(pairs(flags.get('node-labels'))),
    registerWithTaints:
      taintsOf(flags.get('register-with-taints')) ?? file.registerWithTaints ?? [],
    ...Object.fromEntries(Object.entries(given).filter(([, value]) => value !== undefined)),
  });
  return client?.needsBootstrap ? { anonymous: config } : config;
}

const pairs = (list = ''): [string, string][] =>
  list
    .split(',')
    .filter(Boolean)
    .map((pair) => [pair.split('=')[0] ?? '', pair.slice(pair.indexOf('=') + 1)]);

/** `key=value:effect,key:effect`. */
const taintsOf = (list: string | undefined): NodeTaint[] | undefined =>
  list
    ?.split(',')
    .filter(Boolean)
    .map((taint) => {
      const [, key = '', value, effect = ''] = /^([^=:]*)(?:=([^:]*))?:(.*)$/.exec(taint) ?? [];
      return { key, ...(value ? { value } : {}), effect };
    });

/** `memory.available<100Mi`. */
function memoryOf(flag: string | undefined, file: KubeletConfiguration): number | undefined {
  const text =
    /memory\.available<([^,]+)/.exec(flag ?? '')?.[1] ?? file.evictionHard?.['memory.available'];
  return text === undefined || text.endsWith('%') ? undefined : quantityValue(text);
}

/**
 * Returns the API client's configuration, or undefined in standalone mode. `needsBootstrap` is set
 * if the kubelet has only a bootstrap token.
 */
function clientOf(
  process: Process,
  flags: Flags,
): (ClientConfig & { readonly needsBootstrap?: true }) | { readonly problem: string } | undefined {
  const { files } = process;
  const path = flags.get('kubeconfig') ?? '';
  if (path === '') return undefined;
  const text = files.read(path);
  const first = flags.get('bootstrap-kubeconfig') ?? '';
  const missing = (at: string) => `stat ${at}: no such file or directory`;
  const config =
    text === undefined
      ? undefined
      : clientConfig(parseKubeconfig(text, (file) => files.read(file)));
  if (text === undefined || (first !== '' && isExpired(process, path, config))) {
    if (first === '') return { problem: `invalid kubeconfig: ${missing(path)}` };
    const given = files.read(first);
    const found = given === undefined ? undefined : clientConfig(parseKubeconfig(given));
    if (found !== undefined) return { ...found, credential: undefined, needsBootstrap: true };
    const why = given === undefined ? missing(first) : 'invalid configuration';
    return { problem: `unable to load bootstrap kubeconfig: ${why}` };
  }
  return config;
}

/**
 * Whether the client certificate has expired, which is logged. The kubelet must then bootstrap
 * again.
 */
function isExpired(process: Process, path: string, config: ClientConfig | undefined): boolean {
  if (config?.credential?.type !== 'certificate') return false;
  const { notAfter } = validityOf(config.credential, process.site);
  if (process.site.clock <= notAfter) return false;
  const end = formatTime(notAfter).replace('T', ' ').replace('Z', ' +0000 UTC');
  const problem = `part of the existing bootstrap client certificate in ${path} is expired: ${end}`;
  klog(process, 'E', 'bootstrap.go:266', `"Unhandled Error" err="${problem}"`);
  return true;
}

const defaultEndpoint = 'unix:///run/containerd/containerd.sock';

/** Returns an error if the container runtime is unavailable. */
function runtimeProblem(
  { machine }: Process,
  flags: Flags,
  file: KubeletConfiguration,
): string | undefined {
  const endpoint =
    flags.get('container-runtime-endpoint') || file.containerRuntimeEndpoint || defaultEndpoint;
  return runtimeEndpointProblem(machine, endpoint);
}

/** Returns an error if no container runtime responds at the endpoint. */
export function runtimeEndpointProblem(machine: Machine, endpoint: string): string | undefined {
  const problem = callProblem(runtimeOf(machine), endpoint.replace(/^unix:\/\//, ''));
  if (problem === undefined) return undefined;
  return (
    'validate service connection: validate CRI v1 runtime API for endpoint ' +
    `"${endpoint}": rpc error: code = ${problem}`
  );
}

function callProblem(runtime: ContainerRuntime | undefined, socket: string): string | undefined {
  const isSocket = /^(\/var)?\/run\/containerd\/containerd\.sock$/.test(socket);
  if (runtime === undefined || !isSocket || !runtime.isUp) {
    const why = runtime?.hasSocket && isSocket ? 'connection refused' : 'no such file or directory';
    return (
      'Unavailable desc = connection error: desc = "transport: Error while dialing: ' +
      `dial unix ${socket}: connect: ${why}"`
    );
  }
  return runtime.hasCri
    ? undefined
    : 'Unimplemented desc = unknown service runtime.v1.RuntimeService';
}

function cgroupProblem({ files }: Process): string | undefined {
  const { controllers } = cgroupsOf(files);
  const missing = ['cpu', 'cpuset', 'memory'].filter((name) => !controllers.includes(name));
  if (controllers.length === 0 || missing.length === 0) return undefined;
  return `system validation failed - Following Cgroup subsystem not mounted: [${missing.join(' ')}]`;
}

/** /proc/swaps has a header line, and one line per device. */
function swapProblem(
  { files }: Process,
  flags: Flags,
  file: KubeletConfiguration,
): string | undefined {
  const isRefused = (flags.get('fail-swap-on') ?? String(file.failSwapOn ?? true)) !== 'false';
  const lines = (files.read('/proc/swaps') ?? '').trim().split('\n');
  if (!isRefused || lines.length < 2) return undefined;
  return 'running with swap on is not supported, please disable swap or set --fail-swap-on flag to false';
}
