/**
 * What kubeadm looks at before it changes a machine, in upstream's order and words
 * (cmd/kubeadm/app/preflight/checks.go). Each check reads what the machine really says.
 */
import { Inbox, type Program, select } from '../../../host/index.ts';
import { isInCidr, resolverConfig } from '../../../host/net/index.ts';
import {
  type RuntimeResult,
  type PullResult,
  rpcText,
  runtimeOf,
} from '../../../host/runtime/index.ts';
import { systemdOf } from '../../../host/systemd.ts';
import { kubernetesReleases, kubernetesVersion, releaseOf } from '../../../k8s/client/index.ts';
import { runtimeEndpointProblem } from '../../../k8s/kubelet/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { findProgram } from '../../../shell/find-program.ts';
import { ShellState } from '../../../shell/state.ts';
import {
  addressIn,
  type ClusterConfiguration,
  type ControlPlaneMachine,
  imagesOf,
} from '../configuration.ts';
import { type Call, Refusal } from './call.ts';
import { criSocketOf } from './cri-socket.ts';
import { nodeNameOf } from './node-name.ts';
import { verifySystem } from './system-verification.ts';
import { minorOf } from './version.ts';

/** What a check finds: nothing, a reason not to go on, or one to think about. */
export interface Finding {
  readonly name: string;
  readonly text: string;
  readonly isWarning?: boolean;
}

/** One look at the machine. */
export type Check = (call: Call) => readonly Finding[];

const found = (name: string, text: string, isWarning = false): readonly Finding[] => [
  { name, text, isWarning },
];
const warned = (name: string, text: string) => found(name, text, true);
const nothing: readonly Finding[] = [];

const megabyte = 2 ** 20;
const leastMemory = 1700;
const leastCpus = 2;

const isRoot: Check = ({ process }) =>
  process.identity.uid === 0 ? nothing : found('IsPrivilegedUser', 'user is not running as root');

const cpus: Check = ({ process: { machine } }) => {
  const { cpus: count } = machine.description;
  return count >= leastCpus
    ? nothing
    : found(
        'NumCPU',
        `the number of available CPUs ${count} is less than the required ${leastCpus}`,
      );
};

const memory: Check = ({ process: { machine } }) => {
  // The firmware and the kernel keep some of it for themselves.
  const size = Math.floor((machine.description.memoryBytes * 0.957) / megabyte);
  return size >= leastMemory
    ? nothing
    : found('Mem', `the system RAM (${size} MB) is less than the minimum ${leastMemory} MB`);
};

const firewall =
  (apiPort: number): Check =>
  ({ process }) =>
    systemdOf(process.machine)?.find('firewalld')?.state === 'active'
      ? warned(
          'Firewalld',
          `firewalld is active, please ensure ports [${apiPort} 10250] are open or your cluster may not ` +
            'function correctly',
        )
      : nothing;

/** Whoever listens there keeps it. */
const port =
  (number: number): Check =>
  ({ process }) => {
    const listener = process.net.listen(process, number, () => ({ received: () => undefined }));
    listener?.close();
    return listener === undefined ? found(`Port-${number}`, `Port ${number} is in use`) : nothing;
  };

const dashed = (path: string): string => path.replaceAll('/', '-');

const absent =
  (path: string): Check =>
  (call) =>
    call.read(path) === undefined
      ? nothing
      : found(`FileAvailable-${dashed(path)}`, `${path} already exists`);

const swap: Check = (call) =>
  (call.read('/proc/swaps')?.trim().split('\n').length ?? 0) > 1
    ? warned(
        'Swap',
        'swap is supported for cgroup v2 only. The kubelet must be properly configured to use ' +
          'swap. Please refer to https://kubernetes.io/docs/concepts/architecture/nodes/' +
          '#swap-memory, or disable swap on the node',
      )
    : nothing;

const hostName: Check = (call) => {
  const name = nodeNameOf(call);
  if (call.process.machine.reach(name).ip !== undefined) return nothing;
  const [server] = resolverConfig(call.process).servers;
  return [
    ...warned('Hostname', `hostname "${name}" could not be reached`),
    ...warned('Hostname', `hostname "${name}": lookup ${name} on ${server}:53: no such host`),
  ];
};

function programOf({ process }: Call, name: string): Program | undefined {
  const file = findProgram(process, new ShellState(process.env, []), name);
  return typeof file === 'string' ? undefined : file.program;
}

const inPath =
  (name: string): Check =>
  (call) =>
    programOf(call, name)
      ? nothing
      : found(`FileExisting-${name}`, `${name} not found in system path`);

const system: Check = (call) => {
  const { errors, warnings } = verifySystem(call);
  return [...warnings, ...errors].flatMap((text) =>
    found('SystemVerification', text, warnings.includes(text)),
  );
};

const kubeadmVersion =
  (wanted: string): Check =>
  ({ process }) => {
    const own = minorOf(releaseOf(process));
    if (minorOf(wanted) <= own) return nothing;
    return warned(
      'KubernetesVersion',
      'Kubernetes version is greater than kubeadm version. Please consider to upgrade kubeadm. ' +
        `Kubernetes version: ${wanted.slice(1)}. Kubeadm version: 1.${own}.x`,
    );
  };

/** @param wanted the control plane's release, where it is known. */
const kubeletVersion =
  (wanted: string | undefined): Check =>
  (call) => {
    const kubelet = programOf(call, 'kubelet');
    if (kubelet === undefined) {
      return found(
        'KubeletVersion',
        "couldn't get kubelet version: cannot execute 'kubelet --version': executable file not found in $PATH",
      );
    }
    const own = kubelet.release ?? kubernetesVersion;
    if (wanted === undefined || minorOf(own) <= minorOf(wanted)) return nothing;
    return found(
      'KubeletVersion',
      'the kubelet version is higher than the control plane version. This is not a supported version skew and ' +
        `may lead to a malfunctional cluster. Kubelet version: "${own.slice(1)}" Control plane version: "${wanted.slice(1)}"`,
    );
  };

/** @param target a host, or a range of addresses. */
const direct =
  (target: string | undefined): Check =>
  ({ process: { env } }) => {
    const proxy = env['HTTPS_PROXY'] || env['https_proxy'];
    if (!proxy || !target) return nothing;
    const isRange = target.includes('/');
    const host = isRange ? addressIn(target, 1) : target;
    const exempt = (env['NO_PROXY'] || env['no_proxy'] || '').split(/\s*,\s*/);
    if (exempt.some((one) => one === '*' || isInCidr(host, one))) return nothing;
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

const kubeletService: Check = ({ process }) => {
  const service = systemdOf(process.machine)?.find('kubelet');
  if (service === undefined) return warned('Service-Kubelet', 'kubelet service does not exist');
  return !service.isEnabled
    ? warned(
        'Service-Kubelet',
        "kubelet service is not enabled, please run 'systemctl enable kubelet.service'",
      )
    : nothing;
};

const forwarding: Check = (call) => {
  const path = '/proc/sys/net/ipv4/ip_forward';
  return call.read(path)?.trim() === '1'
    ? nothing
    : found(`FileContent-${dashed(path)}`, `${path} contents are not set to 1`);
};

const empty =
  (path: string): Check =>
  ({ process }) => {
    const names = (process.files.list(path) ?? []).filter((name) => name !== '.keep');
    return names.length === 0
      ? nothing
      : found(`DirAvailable-${dashed(path)}`, `${path} is not empty`);
  };

const manifest = (name: string) => absent(`/etc/kubernetes/manifests/${name}.yaml`);

/** A runtime that does not answer is only told of here: what needs it fails later. */
const runtime: Check = (call) => {
  const problem = runtimeProblem(call);
  const what = "Couldn't create the interface used for talking to the container runtime";
  if (problem !== undefined)
    call.warn('checks.go:1065', `[preflight] WARNING: ${what}: ${problem}`);
  return nothing;
};

const ofEveryNode = (version?: string): readonly Check[] => [
  runtime,
  swap,
  inPath('losetup'),
  inPath('mount'),
  system,
  hostName,
  kubeletVersion(version),
  kubeletService,
  port(10250),
];

/** Before a machine becomes a control plane; one that joins has had the checks of every node. */
export const controlPlaneChecks = (
  { kubernetesVersion: version, networking, etcd }: ClusterConfiguration,
  { advertiseAddress, bindPort }: ControlPlaneMachine,
  isFirst: boolean,
): readonly Check[] => [
  cpus,
  memory,
  kubeadmVersion(version),
  firewall(bindPort),
  ...[bindPort, 10259, 10257].map(port),
  ...['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'etcd'].map(manifest),
  ...[advertiseAddress, networking.serviceSubnet, networking.podSubnet].map(direct),
  ...(isFirst ? [...ofEveryNode(version), forwarding] : []),
  port(2379),
  port(2380),
  empty(etcd.local.dataDir),
];

/** Before a machine joins. A control plane may have been given the CA by hand. */
export const joinChecks = (endpoint: string, isControlPlane: boolean): readonly Check[] => [
  absent('/etc/kubernetes/kubelet.conf'),
  absent('/etc/kubernetes/bootstrap-kubelet.conf'),
  ...ofEveryNode(),
  ...(isControlPlane ? [] : [absent('/etc/kubernetes/pki/ca.crt')]),
  direct(endpoint.replace(/:\d+$/, '')),
  forwarding,
];

const advice =
  '[preflight] If you know what you are doing, you can make a check non-fatal with ' +
  '`--ignore-preflight-errors=...`';

/** Ends the command when something is in the way; warnings are said at once. */
function judge(call: Call, findings: readonly Finding[]): void {
  const ignored = [
    ...call.list('ignore-preflight-errors'),
    ...(call.settings.nodeRegistration?.ignorePreflightErrors ?? []),
  ].map((name) => name.toLowerCase());
  const isIgnored = ({ name }: Finding) =>
    ignored.includes('all') || ignored.includes(name.toLowerCase());
  const errors = findings.filter((finding) => !finding.isWarning && !isIgnored(finding));
  for (const finding of findings) {
    if (errors.includes(finding)) continue;
    call.process.printError(`\t[WARNING ${finding.name}]: ${finding.text}\n`);
  }
  if (errors.length === 0) return;
  const lines = errors.map(({ name, text }) => `\t[ERROR ${name}]: ${text}`);
  throw new Refusal(`[preflight] Some fatal errors occurred:\n${lines.join('\n')}\n${advice}`);
}

/** Runs checks; who is not root is told that, and nothing else. */
export function lookAt(call: Call, checks: readonly Check[]): void {
  judge(call, isRoot(call));
  judge(
    call,
    checks.flatMap((check) => check(call)),
  );
}

/** Why nobody answers at the runtime's socket; undefined when it does. */
export function runtimeProblem(call: Call): string | undefined {
  const problem = runtimeEndpointProblem(call.process.machine, criSocketOf(call));
  return problem && `failed to create new CRI runtime service: ${problem}`;
}

/** Brings an image to the machine, unless it is there; gives why that has failed. */
export function* pull({ process }: Call, image: string): Coroutine<string | undefined> {
  const containerd = runtimeOf(process.machine);
  if (containerd === undefined || containerd.findImage(image) !== undefined) return undefined;
  const inbox = new Inbox<RuntimeResult<PullResult>>();
  containerd.pullImage(image, (outcome) => inbox.push(outcome));
  const outcome = (yield* select([inbox]))?.value as RuntimeResult<PullResult>;
  return outcome.ok ? undefined : `failed to pull image ${image}: ${rpcText(outcome.error)}`;
}

/** The last check: a control plane's images, one after the other. */
export function* pullControlPlane(
  call: Call,
  cluster: ClusterConfiguration,
  tag = 'preflight',
): Coroutine {
  const say = (line: string) => call.say(`[${tag}] ${line}`);
  if (call.isDryRun)
    return say("Would pull the required images (like 'kubeadm config images pull')");
  say('Pulling images required for setting up a Kubernetes cluster');
  say('This might take a minute or two, depending on the speed of your internet connection');
  say("You can also perform this action beforehand using 'kubeadm config images pull'");
  const problem = runtimeProblem(call);
  if (problem !== undefined)
    throw new Refusal(`[preflight] Some fatal errors occurred:\n${problem}${advice}`);
  if (call.settings.nodeRegistration?.imagePullPolicy === 'Never') return;
  const images = imagesOf(cluster);
  const sandbox = runtimeOf(call.process.machine)?.sandboxImage;
  if (sandbox !== images.pause) {
    call.warn(
      'checks.go:846',
      `detected that the sandbox image "${sandbox}" of the container runtime is inconsistent with that used ` +
        `by kubeadm.It is recommended to use "${images.pause}" as the CRI sandbox image.`,
    );
  }
  const findings: Finding[] = [];
  call.trace({ event: 'wait', for: 'images' });
  for (const image of Object.values(images)) {
    const why = yield* pull(call, image);
    if (why !== undefined)
      findings.push({ name: 'ImagePull', text: `failed to pull image ${image}: ${why}` });
  }
  if (findings.length > 0 && !kubernetesReleases.includes(cluster.kubernetesVersion)) {
    call.process.printError(
      `kubarium: registries here have Kubernetes ${kubernetesReleases.join(' and ')}\n`,
    );
  }
  judge(call, findings);
}
