/** Assembles a world: its machines, their networks, their software, and what starts at boot. */
import { extras } from '#extras';
import { kinds } from '../api/kinds/index.ts';
import type { Descriptions } from '../api/open-api.ts';
import { installSystemFiles } from '../host/files/system-files.ts';
import { HollowPower } from '../host/fleet/hollow-power.ts';
import { Machine, type Program } from '../host/index.ts';
import { installAppArmorFiles } from '../host/kernel-facts/apparmor.ts';
import { installHugePageFiles } from '../host/kernel-facts/huge-pages.ts';
import { Cni } from '../host/net/cni.ts';
import { type Fabric, installNetwork } from '../host/net/index.ts';
import { localZonePath, utcZonePath } from '../host/processes/local-time.ts';
import {
  ContainerRuntime,
  type Image,
  type ImageRegistry,
  installUsageFiles,
} from '../host/runtime/index.ts';
import { MachineRegistry } from '../host/runtime/machine-registry.ts';
import { Published } from '../host/runtime/published.ts';
import { installSystemd, setUnitEnabled } from '../host/systemd/index.ts';
import { imagesOf } from '../images/define-image.ts';
import { pause } from '../images/pause.ts';
import { reachFrom, replyFromInternet } from '../internet/internet.ts';
import { kubeApiserver } from '../k8s/apiserver/index.ts';
import { EtcdDisk, etcdProgram, etcdTools } from '../k8s/etcd/index.ts';
import type { Shard } from '../kernel/index.ts';
import { revisionOf, originalRulesKey } from '../lib/corrections.ts';
import { baseRelease, minorOf, releases } from '../lib/kubernetes/releases.ts';
import { originalUrl } from '../lib/web/mirror-urls.ts';
import { desktopAddressOf } from '../programs/docker-desktop/addresses.ts';
import { addonsProgram } from '../programs/kubeadm/addons-program.ts';
import { apiPort } from '../programs/minikube/constants.ts';
import { startUfw } from '../shell/commands/machine/ufw.ts';
import { traceInventory } from '../trace/inventory.ts';
import { controlPlaneImages, isPreloaded } from './control-plane-images.ts';
import {
  apiEndpointMachine,
  isNode,
  startsWithoutCluster,
  type WorldDefinition,
} from './definition.ts';
import { diskOf, programKubeconfig, setFilePermissions } from './disks/disks.ts';
import { makeErasable } from './disks/erasable.ts';
import { finishedClusterOf } from './disks/finished-cluster.ts';
import { type ApiResponder, ApiPort } from './inputs/api-port.ts';
import { InputHandler, inputAddress } from './inputs/input-handler.ts';
import { commandsInPath, commandsOnLaptop, imagePrograms } from './software/base.ts';
import { programTable, worldRegistry } from './software/layered.ts';
import { Visitors } from './visitors/visitors.ts';

const laptopPrograms = programTable('onLaptop');

/** A world's links to its host: where API responses go, and lazily loaded field descriptions. */
export interface WorldHooks {
  readonly answer: ApiResponder;
  readonly descriptions: () => Descriptions | undefined;
}

/** Returns the machines of this shard by name, in the world's order. */
export function assemble(
  definition: WorldDefinition,
  shard: Shard,
  outside: WorldHooks,
): ReadonlyMap<string, Machine> {
  const fabric: Fabric = {
    latencyMs: definition.latencyMs,
    machines: definition.machines.map(({ name, ip, mac }, site) => ({ site, name, ip, mac })),
    gateway: '192.168.56.1',
    outside: (packet, gateway, from) =>
      replyFromInternet(packet, gateway, from as Machine, definition.isDesktop && desktopAddressOf),
  };
  // Each world has its own etcd disk, so that worlds share no state.
  const etcdDisk = new EtcdDisk();
  const tools = etcdTools(etcdDisk);
  const servers = {
    etcd: etcdProgram(etcdDisk),
    apiserver: kubeApiserver(kinds, outside.descriptions),
  };
  const registry = worldRegistry(definition.release, () =>
    controlPlaneImages(releases, servers, tools),
  );
  const images = [pause, ...controlPlaneImages([definition.release], servers, tools)].flatMap(
    (image) => imagesOf(image, imagePrograms),
  );
  const programs = programTable('onNodes', tools);
  const store = { images, registry, servers, programs, etcdDisk };
  const machines = new Map<string, Machine>();
  for (const site of shard.sites.values()) {
    const machine = install(definition, site.name, shard, fabric, store, outside.answer);
    machines.set(site.name, machine);
  }
  return machines;
}

/** The software of a world: the registry, and the etcd and API server programs. */
interface Installable {
  /** The images that a node may start with. */
  readonly images: readonly Image[];
  readonly registry: ImageRegistry;
  readonly etcdDisk: EtcdDisk;
  readonly servers: { readonly etcd: Program; readonly apiserver: Program };
  /** The programs on servers. etcd's tools among them are bound to this world's data. */
  readonly programs: Machine['programs'];
}

function install(
  definition: WorldDefinition,
  name: string,
  shard: Shard,
  fabric: Fabric,
  shared: Installable,
  answer: ApiResponder,
): Machine {
  const description = definition.machines.find((machine) => machine.name === name);
  if (description === undefined) throw new Error(`${name} is not a machine of ${definition.name}`);
  const disk = diskOf(
    definition,
    description,
    description.role === 'workstation' ? commandsOnLaptop : commandsInPath,
  );
  const machine = new Machine(shard.site(name), { ...description, disk });
  const store = {
    ...shared,
    registry: new MachineRegistry(machine, shared.registry, (description, version) =>
      extras().makeUserImage(description, version),
    ),
  };
  if (description.cluster) machine.site.choices = shard.choices.within(description.cluster);
  installUsageFiles(machine);
  installAppArmorFiles(machine.files);
  installHugePageFiles(machine);
  machine.files.link(localZonePath, utcZonePath);
  if (description.role === 'workstation') machine.files.link('/var/run', '/run');
  machine.revision = machine.startRevision = revisionOf(shard.plan.book);
  machine.hasOriginalRules = shard.plan.book?.[originalRulesKey] !== undefined;
  machine.web = (url, choices) =>
    machine.downloads.get(url) ?? extras().webPage(url, choices, definition.release, machine);
  machine.downloadNote = (url) => extras().downloadNote(originalUrl(url));
  machine.kubernetesRelease =
    description.role === 'workstation' ? laptopRelease(definition) : definition.release;
  machine.fleet = definition.fleet;
  machine.reach = (host) => reachFrom(machine, host);
  machine.programs = description.role === 'workstation' ? laptopPrograms : store.programs;
  const stack = installNetwork(machine, fabric);
  const isMinikube = definition.setup === 'minikube';
  const server = {
    ip: apiEndpointMachine(definition, description.cluster)?.ip ?? '',
    port: isMinikube ? apiPort : 6443,
  };
  const port = description.ip === server.ip ? new ApiPort(machine, server, answer) : undefined;
  new InputHandler(
    machine,
    stack.nic,
    port,
    new Visitors(machine, definition, store.etcdDisk, inputAddress),
  );
  new Published(machine, store.registry, inputAddress);
  if (description.role === 'workstation' && definition.isDesktop)
    extras().installDockerDesktop(machine, programKubeconfig(definition, 'vpnkit-controller'));
  if (description.role === 'load-balancer') installLoadBalancer(machine);
  if (description.role === 'hollow-host') installHollowHost(machine);
  if (description.isManaged) installProviderHost(definition, machine, store);
  else if (description.isStandalone) installKarmadaHost(definition, machine, store);
  if (!isNode(description)) return machine;
  const installSoftware = (): void => {
    if (definition.setup === 'rig')
      installSystemd(machine, extras().rigUnits(store.servers, description.ip));
    else if (isMinikube) installMinikubeNode(machine, store, new Cni(stack));
    else installNode(definition, machine, store, new Cni(stack));
  };
  if (description.isSpare) machine.beforeFirstCreation = installSoftware;
  else installSoftware();
  if (startsWithoutCluster(definition) && !isMinikube) traceInventory(machine);
  return machine;
}

/** In stored sessions, the laptop beside a cluster at an earlier patch has the base release. */
const laptopRelease = ({ setup, release }: WorldDefinition): string =>
  setup === 'kubeadm' && minorOf(release) === minorOf(baseRelease) ? baseRelease : release;

function installLoadBalancer(machine: Machine): void {
  installSystemFiles(machine);
  for (const unit of ['haproxy', 'ssh']) setUnitEnabled(machine.files, `${unit}.service`, true);
  installSystemd(machine, []);
}

function installKarmadaHost(world: WorldDefinition, machine: Machine, store: Installable): void {
  setFilePermissions(machine);
  installSystemFiles(machine);
  for (const unit of ['ssh', ...extras().karmadaServices])
    setUnitEnabled(machine.files, `${unit}.service`, true);
  const finished = finishedClusterOf(world, machine.description.cluster);
  installSystemd(machine, [
    ...extras().karmadaUnits(store.servers, finished),
    extras().installerUnit(world),
  ]);
}

function installProviderHost(world: WorldDefinition, machine: Machine, store: Installable): void {
  installSystemFiles(machine);
  installSystemd(machine, extras().providerUnits(world, store.servers));
}

function installHollowHost(machine: Machine): void {
  const { site, fleet } = machine;
  if (fleet === undefined) return;
  machine.hollowPower = new HollowPower(site, fleet);
  installSystemFiles(machine);
  setUnitEnabled(machine.files, 'ssh.service', true);
  installSystemd(machine, [extras().hollowNodesUnit(fleet, machine.hollowPower)]);
}

/** Installs minikube's node, which has the images of its cluster. `minikube start` enables the kubelet. */
function installMinikubeNode(
  machine: Machine,
  { images, registry }: Installable,
  networks: Cni,
): void {
  const runtime = new ContainerRuntime(machine, { registry, networks });
  for (const image of images) {
    if (
      isPreloaded(image, 'control-plane', machine.kubernetesRelease) &&
      !image.repository.includes('flannel')
    )
      runtime.loadImage(image);
  }
  setFilePermissions(machine);
  installSystemFiles(machine);
  for (const unit of ['minikube-automount', 'containerd', 'ssh'])
    setUnitEnabled(machine.files, `${unit}.service`, true);
  installSystemd(machine, []);
  machine.files.setAttributes('/home/docker', { owner: 1001, group: 1001 });
  makeErasable(machine, runtime);
}

/** Installs a node: containerd and a kubelet under systemd. */
function installNode(
  definition: WorldDefinition,
  machine: Machine,
  { images, registry }: Installable,
  networks: Cni,
): void {
  const runtime = new ContainerRuntime(machine, { registry, networks });
  if (definition.isDesktop) extras().receiveDockerImages(runtime);
  if (definition.setup === 'kubeadm') {
    for (const image of images) {
      if (isPreloaded(image, machine.description.role, definition.release))
        runtime.loadImage(image);
    }
  }
  if (definition.isCloud)
    for (const image of extras().addonImages)
      if (extras().isCloudNodeImage(image)) runtime.loadImage(image);
  const finished = finishedClusterOf(definition, machine.description.cluster);
  const isFirst = definition.setup === 'kubeadm' && machine.name === finished.first.node;
  setFilePermissions(machine);
  installSystemFiles(machine);
  // On a bare machine, a systemd unit does this.
  if (definition.setup !== 'bare') machine.onBoot(startUfw);
  const systemUnits = definition.system === 'rocky' ? ['firewalld', 'sshd'] : ['ssh', 'ufw'];
  const units = definition.setup === 'bare' ? systemUnits : ['containerd', 'kubelet', 'ssh'];
  if (definition.hasBorg) units.push(...extras().borgUnits(machine.description.role));
  for (const unit of units) setUnitEnabled(machine.files, `${unit}.service`, true);
  const kubeadmAddons = {
    name: 'kubeadm-addons',
    description: 'what kubeadm init creates once the control plane answers',
    program: addonsProgram(finished),
    args: ['/usr/bin/kubeadm', 'init', 'phase', 'addon', 'all'],
    restart: 'no' as const,
    restartSec: 1,
    isEnabled: true,
  };
  installSystemd(
    machine,
    definition.isCloud ? [extras().diskNodePluginUnit] : isFirst ? [kubeadmAddons] : [],
  );
  if (definition.isCloud) makeErasable(machine, runtime);
}
