/**
 * kubeadm's preflight checks, in upstream's order and with its messages
 * (cmd/kubeadm/app/preflight/checks.go). Each check reads the machine's actual state.
 */
import { Inbox, type Program, select } from '../../../host/index.ts';
import { isInCidr, resolverConfig } from '../../../host/net/index.ts';
import {
  type RuntimeResult,
  type PullResult,
  rpcText,
  runtimeOf,
} from '../../../host/runtime/index.ts';
import { systemdOf } from '../../../host/systemd/index.ts';
import { releaseOf } from '../../../k8s/client/index.ts';
import { runtimeEndpointProblem } from '../../../k8s/kubelet/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { findProgram } from '../../../shell/processes/find-program.ts';
import { ShellState } from '../../../shell/state.ts';
import {
  addressIn,
  type ClusterConfiguration,
  type ControlPlaneMachine,
  imagesOf,
} from '../configuration.ts';
import { type KubeadmCall, KubeadmError } from './call.ts';
import { criSocketOf } from './cri-socket.ts';
import { nodeNameOf } from './node-name.ts';
import { verifySystem } from './system-verification.ts';
import { claimRoot } from '../../../host/permissions/privileges.ts';
import { minorNumberOf } from '../../../lib/kubernetes/releases.ts';

/** An error or a warning from a check. */
export interface PreflightFinding {
  readonly name: string;
  readonly text: string;
  readonly isWarning?: boolean;
}

/** A preflight check. */
export type PreflightCheck = (call: KubeadmCall) => readonly PreflightFinding[];

const found = (name: string, text: string, isWarning = false): readonly PreflightFinding[] => [
  { name, text, isWarning },
];
const warned = (name: string, text: string) => found(name, text, true);
const passed: readonly PreflightFinding[] = [];

const megabyte = 2 ** 20;
const minMemoryMb = 1700;
const minCpus = 2;

/** How many minor releases a kubelet may be behind kubeadm and the control plane. */
export const maxKubeletSkew = 3;

const isRoot: PreflightCheck = ({ process }) =>
  claimRoot(process) ? passed : found('IsPrivilegedUser', 'user is not running as root');

const cpus: PreflightCheck = ({ process: { machine } }) => {
  const { cpus: count } = machine.description;
  return count >= minCpus
    ? passed
    : found('NumCPU', `the number of available CPUs ${count} is less than the required ${minCpus}`);
};

const memory: PreflightCheck = ({ process: { machine } }) => {
  // The firmware and the kernel reserve some memory.
  const size = Math.floor((machine.description.memoryBytes * 0.957) / megabyte);
  return size >= minMemoryMb
    ? passed
    : found('Mem', `the system RAM (${size} MB) is less than the minimum ${minMemoryMb} MB`);
};

const firewall =
  (apiPort: number): PreflightCheck =>
  ({ process }) =>
    systemdOf(process.machine)?.find('firewalld')?.state === 'active'
      ? warned(
          'Firewalld',
          `firewalld is active, please ensure ports [${apiPort} 10250] are open or your cluster may not ` +
            'function correctly',
        )
      : passed;

/** Checks that a port is free. */
const port =
  (number: number): PreflightCheck =>
  ({ process }) => {
    const listener = process.net.listen(process, number, () => ({ received: () => undefined }));
    listener?.close();
    return listener === undefined ? found(`Port-${number}`, `Port ${number} is in use`) : passed;
  };

const dashed = (path: string): string => path.replaceAll('/', '-');

const absent =
  (path: string): PreflightCheck =>
  (call) =>
    call.read(path) === undefined
      ? passed
      : found(`FileAvailable-${dashed(path)}`, `${path} already exists`);

const swap: PreflightCheck = (call) =>
  (call.read('/proc/swaps')?.trim().split('\n').length ?? 0) > 1
    ? warned(
        'Swap',
        'swap is supported for cgroup v2 only. Turn swap off, or configure the kubelet for it: ' +
          'https://kubernetes.io/docs/concepts/architecture/nodes/#swap-memory',
      )
    : passed;

const hostName: PreflightCheck = (call) => {
  const name = nodeNameOf(call);
  if (call.process.machine.reach(name).ip !== undefined) return passed;
  const [server] = resolverConfig(call.process).servers;
  return [
    ...warned('Hostname', `hostname "${name}" could not be reached`),
    ...warned('Hostname', `hostname "${name}": lookup ${name} on ${server}:53: no such host`),
  ];
};

function programOf({ process }: KubeadmCall, name: string): Program | undefined {
  const file = findProgram(process, new ShellState(process.env, []), name);
  return typeof file === 'string' ? undefined : file.program;
}

const inPath =
  (name: string): PreflightCheck =>
  (call) =>
    programOf(call, name)
      ? passed
      : found(`FileExisting-${name}`, `${name} not found in system path`);

/** Returns the release of the kubelet in PATH, if there is one. */
function kubeletReleaseOf(call: KubeadmCall): string | undefined {
  const kubelet = programOf(call, 'kubelet');
  return kubelet && (kubelet.release ?? call.process.machine.kubernetesRelease);
}

const system: PreflightCheck = (call) => {
  const { errors, warnings } = verifySystem(call, kubeletReleaseOf(call));
  return [...warnings, ...errors].flatMap((text) =>
    found('SystemVerification', text, warnings.includes(text)),
  );
};

const kubeadmVersion =
  (wanted: string): PreflightCheck =>
  ({ process }) => {
    const own = minorNumberOf(releaseOf(process));
    if (minorNumberOf(wanted) <= own) return passed;
    return warned(
      'KubernetesVersion',
      'Kubernetes version is greater than kubeadm version. Please consider to upgrade kubeadm. ' +
        `Kubernetes version: ${wanted.slice(1)}. Kubeadm version: 1.${own}.x`,
    );
  };

/** @param wanted the control plane's release, if it is known. */
const kubeletVersion =
  (wanted: string | undefined): PreflightCheck =>
  (call) => {
    const own = kubeletReleaseOf(call);
    if (own === undefined) {
      return found(
        'KubeletVersion',
        "couldn't get kubelet version: cannot execute 'kubelet --version': executable file not found in $PATH",
      );
    }
    if (minorNumberOf(own) < minorNumberOf(call.release) - maxKubeletSkew) {
      return found(
        'KubeletVersion',
        `Kubelet version "${own.slice(1)}" is lower than kubeadm can support. Please upgrade kubelet`,
      );
    }
    if (wanted === undefined || minorNumberOf(own) <= minorNumberOf(wanted)) return passed;
    return found(
      'KubeletVersion',
      'the kubelet version is higher than the control plane version. This is not a supported version skew and ' +
        `may lead to a malfunctional cluster. Kubelet version: "${own.slice(1)}" Control plane version: "${wanted.slice(1)}"`,
    );
  };

/**
 * Warns if connections to a target would use a proxy.
 * @param target a host or a CIDR range.
 */
const notProxied =
  (target: string | undefined): PreflightCheck =>
  ({ process: { env } }) => {
    const proxy = env['HTTPS_PROXY'] || env['https_proxy'];
    if (!proxy || !target) return passed;
    const isRange = target.includes('/');
    const host = isRange ? addressIn(target, 1) : target;
    const exempt = (env['NO_PROXY'] || env['no_proxy'] || '').split(/\s*,\s*/);
    if (exempt.some((one) => one === '*' || isInCidr(host, one))) return passed;
    return isRange
      ? warned(
          'HTTPProxyCIDR',
          `connection to "${target}" uses proxy "${proxy}". This may lead to malfunctional cluster setup. ` +
            'Make sure that Pod and Services IP ranges specified correctly as exceptions in proxy configuration',
        )
      : warned(
          'HTTPProxy',
          `Connection to "https://${target}" uses proxy "${proxy}". If that is not intended, adjust your proxy settings`,
        );
  };

const kubeletService: PreflightCheck = ({ process }) => {
  const service = systemdOf(process.machine)?.find('kubelet');
  if (service === undefined) return warned('Service-Kubelet', 'kubelet service does not exist');
  return !service.isEnabled
    ? warned(
        'Service-Kubelet',
        "kubelet service is not enabled, please run 'systemctl enable kubelet.service'",
      )
    : passed;
};

const forwarding: PreflightCheck = (call) => {
  const path = '/proc/sys/net/ipv4/ip_forward';
  return call.read(path)?.trim() === '1'
    ? passed
    : found(`FileContent-${dashed(path)}`, `${path} contents are not set to 1`);
};

const empty =
  (path: string): PreflightCheck =>
  ({ process }) => {
    const names = (process.files.list(path) ?? []).filter((name) => name !== '.keep');
    return names.length === 0
      ? passed
      : found(`DirAvailable-${dashed(path)}`, `${path} is not empty`);
  };

const manifest = (name: string) => absent(`/etc/kubernetes/manifests/${name}.yaml`);

/** Only warns if the runtime does not respond. Steps that need it fail later. */
const runtime: PreflightCheck = (call) => {
  const problem = runtimeProblem(call);
  const what = "Couldn't create the interface used for talking to the container runtime";
  if (problem !== undefined)
    call.warn('checks.go:1065', `[preflight] WARNING: ${what}: ${problem}`);
  return passed;
};

/** Warns about containerd 1.x. Each release has announced its end for the next one. */
const runtimeVersion: PreflightCheck = (call) => {
  const isOld = runtimeOf(call.process.machine)?.unreportedCgroupDriver !== undefined;
  if (!call.has('runtimeVersionCheck') || !isOld || runtimeProblem(call)) return passed;
  return warned(
    'ContainerRuntimeVersion',
    'You must update your container runtime to a version that supports the CRI method RuntimeConfig. ' +
      `Falling back to using cgroupDriver from kubelet config will be removed in 1.${minorNumberOf(call.release) + 1}. ` +
      'For more information, see https://git.k8s.io/enhancements/keps/sig-node/4033-group-driver-detection-over-cri',
  );
};

/** Returns the checks of a machine before its upgrade. */
export const upgradeChecks = (call: KubeadmCall): readonly PreflightCheck[] =>
  call.has('runtimeVersionCheck') ? [system, runtimeVersion] : [];

const nodeChecks = (version?: string): readonly PreflightCheck[] => [
  runtime,
  runtimeVersion,
  swap,
  inPath('losetup'),
  inPath('mount'),
  system,
  hostName,
  kubeletVersion(version),
  kubeletService,
  port(10250),
];

/** Returns the checks for a control plane. A joining one has already had those for every node. */
export const controlPlaneChecks = (
  { kubernetesVersion: version, networking, etcd }: ClusterConfiguration,
  { advertiseAddress, bindPort }: ControlPlaneMachine,
  isFirst: boolean,
): readonly PreflightCheck[] => [
  cpus,
  memory,
  kubeadmVersion(version),
  firewall(bindPort),
  ...[bindPort, 10259, 10257].map(port),
  ...['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'etcd'].map(manifest),
  ...[advertiseAddress, networking.serviceSubnet, networking.podSubnet].map(notProxied),
  ...(isFirst ? [...nodeChecks(version), forwarding] : []),
  port(2379),
  port(2380),
  empty(etcd.local.dataDir),
];

/** Returns the checks for a joining machine. A control plane may have the CA copied by hand. */
export const joinChecks = (
  endpoint: string,
  isControlPlane: boolean,
): readonly PreflightCheck[] => [
  absent('/etc/kubernetes/kubelet.conf'),
  absent('/etc/kubernetes/bootstrap-kubelet.conf'),
  ...nodeChecks(),
  ...(isControlPlane ? [] : [absent('/etc/kubernetes/pki/ca.crt')]),
  notProxied(endpoint.replace(/:\d+$/, '')),
  forwarding,
];

const advice =
  '[preflight] If you know what you are doing, you can make a check non-fatal with ' +
  '`--ignore-preflight-errors=...`';

/** Prints the warnings, and throws if there are errors that are not ignored. */
function failOnErrors(call: KubeadmCall, findings: readonly PreflightFinding[]): void {
  const ignored = [
    ...call.listFlag('ignore-preflight-errors'),
    ...(call.settings.nodeRegistration?.ignorePreflightErrors ?? []),
  ].map((name) => name.toLowerCase());
  const isIgnored = ({ name }: PreflightFinding) =>
    ignored.includes('all') || ignored.includes(name.toLowerCase());
  const errors = findings.filter((finding) => !finding.isWarning && !isIgnored(finding));
  for (const finding of findings) {
    if (errors.includes(finding)) continue;
    call.process.printError(`\t[WARNING ${finding.name}]: ${finding.text}\n`);
  }
  if (errors.length === 0) return;
  const lines = errors.map(({ name, text }) => `\t[ERROR ${name}]: ${text}`);
  throw new KubeadmError(`[preflight] Some fatal errors occurred:\n${lines.join('\n')}\n${advice}`);
}

/** Runs checks. If the user is not root, only that is reported. */
export function runChecks(call: KubeadmCall, checks: readonly PreflightCheck[]): void {
  failOnErrors(call, isRoot(call));
  failOnErrors(
    call,
    checks.flatMap((check) => check(call)),
  );
}

/** Returns why the runtime's socket does not respond, or undefined if it does. */
export function runtimeProblem(call: KubeadmCall): string | undefined {
  const problem = runtimeEndpointProblem(call.process.machine, criSocketOf(call));
  return problem && `failed to create new CRI runtime service: ${problem}`;
}

/** Pulls an image unless it is present. Returns an error message on failure. */
export function* pullImage(call: KubeadmCall, image: string): Coroutine<string | undefined> {
  const containerd = runtimeOf(call.process.machine);
  if (containerd === undefined) return undefined;
  if (pullPolicyOf(call) !== 'Always' && containerd.findImage(image) !== undefined)
    return undefined;
  const inbox = new Inbox<RuntimeResult<PullResult>>();
  containerd.pullImage(image, (outcome) => inbox.push(outcome));
  const outcome = (yield* select([inbox]))?.value as RuntimeResult<PullResult>;
  return outcome.ok ? undefined : `failed to pull image ${image}: ${rpcText(outcome.error)}`;
}

/** The last check: pulls the control plane's images in sequence. */
export function* pullControlPlane(
  call: KubeadmCall,
  cluster: ClusterConfiguration,
  tag = 'preflight',
): Coroutine {
  const print = (line: string) => call.println(`[${tag}] ${line}`);
  if (call.isDryRun)
    return print("Would pull the required images (like 'kubeadm config images pull')");
  print('Pulling images required for setting up a Kubernetes cluster');
  print('This might take a minute or two, depending on the speed of your internet connection');
  print("You can also perform this action beforehand using 'kubeadm config images pull'");
  const problem = runtimeProblem(call);
  if (problem !== undefined)
    throw new KubeadmError(`[preflight] Some fatal errors occurred:\n${problem}${advice}`);
  if (pullPolicyOf(call) === 'Never') return;
  const images = imagesOf(cluster);
  const sandbox = runtimeOf(call.process.machine)?.sandboxImage;
  if (sandbox !== images.pause) {
    call.warn(
      'checks.go:846',
      `detected that the sandbox image "${sandbox}" of the container runtime is inconsistent with that used ` +
        `by kubeadm.${call.has('kubeadmRewordedMessages') ? ' ' : ''}It is recommended to use "${images.pause}" as the CRI sandbox image.`,
    );
  }
  const findings: PreflightFinding[] = [];
  call.trace({ event: 'wait', for: 'images' });
  for (const image of Object.values(images)) {
    const why = yield* pullImage(call, image);
    if (why !== undefined)
      findings.push({ name: 'ImagePull', text: `failed to pull image ${image}: ${why}` });
  }
  failOnErrors(call, findings);
}

/** Returns the `imagePullPolicy` of the file. An UpgradeConfiguration has it for each command. */
const pullPolicyOf = (call: KubeadmCall): string | undefined =>
  call.settings.nodeRegistration?.imagePullPolicy ?? call.stringFlag('image-pull-policy');
