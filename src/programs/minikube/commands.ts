/** minikube's subcommands, with their flags and help texts. */
import type { Coroutine } from '../../kernel/index.ts';
import type { OptionSpec } from '../../lib/flags/getopt.ts';
import { runChildProgram } from '../kubectl/external.ts';
import { disableAddon, enableAddon, listAddons } from './addons.ts';
import type { MinikubeCall } from './call.ts';
import { runningCluster } from './cluster.ts';
import { nodeIp, profileName } from './constants.ts';
import { openDashboard } from './dashboard.ts';
import { power } from './driver.ts';
import { listImages, loadImages, pullImages, removeImages } from './image.ts';
import { deleteCluster, listProfiles, printIp, printProfile, status, stop } from './lifecycle.ts';
import { primaryNode } from './machines.ts';
import { addContext, findNode, keyPath, readKubeconfig } from './profile.ts';
import { listServices, openService } from './service.ts';
import { start } from './start.ts';
import { tunnel } from './tunnel.ts';
import { matchingKubectl } from './version.ts';
import { addNode, deleteNode, listNodes, startNode, stopNode } from './workers.ts';

/** A subcommand. Its flags are declared as in `lib/flags/getopt.ts`, with the long name first. */
export interface Subcommand extends Partial<OptionSpec> {
  readonly summary: string;
  /** The operands in its usage line. Without them it takes none. */
  readonly operands?: string;
  /** The other flags of the real command. */
  readonly notSimulated?: string;
  /** Whether it also works in a world without minikube's machine. */
  readonly worksAnywhere?: true;
  /** Absent for a group of subcommands. */
  readonly run?: (call: MinikubeCall) => Coroutine<number>;
}

/** Returns the subcommands by their words, in the order of `--help`. */
export const subcommands = (): Readonly<Record<string, Subcommand>> => ({
  start: {
    summary: 'Create a cluster, or start a stopped one',
    simulated:
      'addons= container-runtime,c=containerd driver,d=docker keep-context kubernetes-version= ' +
      'cpus= memory= namespace= nodes,n= vm-driver=docker cni=auto|bridge|calico|kindnet network-plugin=cni',
    noEffect: 'interactive',
    noted: 'disk-size= image-mirror-country= registry-mirror= wait= wait-timeout=',
    notSimulated: startFlags,
    run: start,
  },
  status: {
    summary: 'Show which parts of the cluster are running',
    simulated: 'format,f= output,o=text|json node,n=',
    notSimulated: 'l layout w watch',
    run: status,
  },
  stop: {
    summary: 'Shut the cluster down, and keep its data',
    simulated: 'all keep-context-active',
    notSimulated: 'cancel-scheduled o output schedule',
    run: stop,
  },
  delete: {
    summary: 'Remove the cluster and its data',
    simulated: 'all purge',
    notSimulated: 'o output',
    run: deleteCluster,
  },
  dashboard: {
    summary: "Open the cluster's web interface",
    simulated: 'port= url',
    run: openDashboard,
  },
  image: { summary: 'Manage images' },
  'image load': {
    summary:
      "Load an image into minikube: from Docker, from an archive or from the image's registry",
    operands: 'IMAGE | ARCHIVE',
    notSimulated: 'daemon overwrite pull remote',
    worksAnywhere: true,
    run: loadImages,
  },
  'image ls': { summary: 'List images', simulated: 'format=short|table', run: listImages },
  'image pull': { summary: 'Pull images', operands: 'IMAGE...', run: pullImages },
  'image rm': {
    summary: 'Delete images from this machine',
    operands: 'IMAGE...',
    run: removeImages,
  },
  addons: { summary: 'Turn optional components on or off' },
  'addons disable': {
    summary: 'Disables an addon',
    operands: 'ADDON_NAME',
    run: disableAddon,
  },
  'addons enable': {
    summary: 'Enables an addon',
    operands: 'ADDON_NAME',
    notSimulated: 'force images refresh registries',
    run: enableAddon,
  },
  'addons list': {
    summary: 'Show the add-ons, and which are on',
    simulated: 'output,o=list|json',
    notSimulated: 'd docs',
    run: listAddons,
  },
  node: { summary: 'Add, remove or list nodes' },
  'node add': {
    summary: 'Create a worker node, and join it to the cluster',
    simulated: 'worker',
    notSimulated: 'control-plane delete-on-failure',
    run: addNode,
  },
  'node delete': {
    summary: 'Drain a node, and remove it with its data',
    operands: 'NAME',
    run: deleteNode,
  },
  'node list': { summary: 'Show every node with its address', run: listNodes },
  'node start': {
    summary: 'Start a stopped node',
    operands: 'NAME',
    notSimulated: 'delete-on-failure',
    run: startNode,
  },
  'node stop': { summary: 'Shut a node down, and keep its data', operands: 'NAME', run: stopNode },
  profile: {
    summary: 'Show your profiles: each is one cluster',
    operands: '[NAME]',
    run: printProfile,
  },
  'profile list': {
    summary: 'Show every profile with its state',
    simulated: 'output,o=table',
    notSimulated: 'l light',
    run: listProfiles,
  },
  'update-context': {
    summary: "Write the cluster's present address into the kubeconfig",
    *run(call) {
      yield* runningCluster(call);
      addContext(call, true);
      call.say('celebrate', `"${profileName}" context has been updated to point to ${nodeIp}:8443`);
      call.say('kubectl', `Current context is "${profileName}"`);
      return 0;
    },
  },
  service: {
    summary: 'Get an address at which this computer reaches a Service',
    operands: 'SERVICE',
    simulated: 'all format= https namespace,n= url',
    notSimulated: 'interval wait',
    worksAnywhere: true,
    run: openService,
  },
  'service list': {
    summary: 'Show every Service with its address',
    simulated: 'format= namespace,n= output,o=table|json',
    worksAnywhere: true,
    run: listServices,
  },
  tunnel: {
    summary: 'Give LoadBalancer Services an external address',
    noEffect: 'cleanup,c',
    notSimulated: 'bind-address',
    run: tunnel,
  },
  ssh: {
    summary: 'Open a shell on a node',
    operands: '[-- COMMAND]',
    simulated: 'node,n=',
    notSimulated: 'native-ssh',
    *run(call) {
      yield* runningCluster(call);
      const node = findNode(call, call.value('node') ?? profileName);
      if (node !== primaryNode && !(yield* power(call, 'status', node))) {
        call.process.printError(`ssh: "${node.name}" is not running\n`);
        return 1;
      }
      const ssh = ['/usr/bin/ssh', '-q', '-i', keyPath(call), `docker@${node.ip}`];
      const command = call.operands.length > 0 ? ['--', ...call.operands] : [];
      const code = yield* runProgram(call, [...ssh, ...command]);
      if (code !== 0) call.process.printError(`ssh: Process exited with status ${code}\n`);
      return code === 0 ? 0 : 1;
    },
  },
  kubectl: {
    summary: "Use minikube's own copy of kubectl",
    operands: '-- ARGUMENT...',
    notSimulated: 'ssh',
    run(call) {
      const isLocal = /^(completion|config|help|kustomize|options|plugin)$/.test(
        call.operands[0] ?? 'help',
      );
      const hasCluster = readKubeconfig(call).clusters.some(({ name }) => name === profileName);
      const cluster = hasCluster && !isLocal ? [`--cluster=${profileName}`] : [];
      return runProgram(call, [matchingKubectl(call), ...cluster, ...call.operands]);
    },
  },
  ip: {
    summary: "Print a node's IP address",
    simulated: 'node,n=',
    worksAnywhere: true,
    run: printIp,
  },
  version: {
    summary: 'Show which version of minikube this is',
    simulated: 'short',
    notSimulated: 'components o output',
    worksAnywhere: true,
    *run(call) {
      const long = `minikube version: ${call.build.version}\ncommit: ${call.build.commit}`;
      call.process.print(`${call.isSet('short') ? call.build.version : long}\n`);
      return 0;
    },
  },
});

/** Runs a program with minikube's terminal, and returns its exit code. */
function* runProgram({ process }: MinikubeCall, words: readonly string[]): Coroutine<number> {
  const code = yield* runChildProgram(process, words);
  if (typeof code === 'number') return code;
  process.printError(`minikube: ${words[0]}: ${code}\n`);
  return 1;
}

export const aliases: Readonly<Record<string, string>> = {
  'image list': 'image ls',
  'image remove': 'image rm',
  'image unload': 'image rm',
};

/** The real subcommands that are not simulated. */
export const otherSubcommands =
  /^(cache|completion|config|cp|docker-env|license|logs|mount|options|pause|podman-env|ssh-host|ssh-key|unpause|resume|update-check|addons (configure|images|open)|image (build|push|save|tag))$/;

/** The flags that every subcommand has. */
export const globalFlags = `profile,p=${profileName} help,h`;
export const otherGlobalFlags =
  'add-dir-header alsologtostderr b bootstrapper log-dir log-file logtostderr rootless skip-audit stderrthreshold user v vmodule';

const startFlags = `apiserver-ips apiserver-name apiserver-names apiserver-port auto-pause-interval
auto-update-drivers base-image binary-mirror cache-images cert-expiration cri-socket delete-on-failure
disable-driver-mounts disable-metrics disable-optimizations dns-domain dns-proxy docker-env docker-opt
download-only dry-run embed-certs enable-default-cni extra-config extra-disks feature-gates force force-systemd
g gpus ha host-dns-resolver host-only-cidr host-only-nic-type hyperkit-vpnkit-sock hyperkit-vsock-ports
hyperv-external-adapter hyperv-use-external-switch hyperv-virtual-switch image-repository insecure-registry
install-addons iso-url kvm-gpu kvm-hidden kvm-network kvm-numa-count kvm-qemu-uri listen-address mount
mount-9p-version mount-gid mount-ip mount-msize mount-options mount-port mount-string mount-type mount-uid
nat-nic-type native-ssh network nfs-share nfs-shares-root no-kubernetes no-vtx-check o output ports
preload qemu-firmware-path service-cluster-ip-range socket-vmnet-client-path socket-vmnet-path ssh-ip-address
ssh-key ssh-port ssh-user static-ip subnet trace uuid vm`;
