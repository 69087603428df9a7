/** Assembles a world: its machines, their networks, their software, and what starts at boot. */
import { kinds } from '../api/kinds/index.ts';
import type { Descriptions } from '../api/open-api.ts';
import { Machine, type Program, programKey } from '../host/index.ts';
import { Cni } from '../host/net/cni.ts';
import { type Fabric, installNetwork } from '../host/net/index.ts';
import { runc } from '../host/runtime/containerd/oci-runtime.ts';
import { ctr } from '../programs/ctr/index.ts';
import { earlierContainerd, laterContainerd } from '../host/runtime/containerd/releases.ts';
import {
  containerd,
  ContainerRuntime,
  type Image,
  ImageRegistry,
  installUsageFiles,
} from '../host/runtime/index.ts';
import { Published } from '../host/runtime/published.ts';
import { installSystemd, systemdPrograms, setUnitEnabled } from '../host/systemd/index.ts';
import { bindHost, dig } from '../images/bind-tools.ts';
import {
  type ImageDefinition,
  type ImagePrograms,
  workloadImages,
  imagesOf,
} from '../images/index.ts';
import { pause } from '../images/pause.ts';
import { standInImage } from '../images/stand-in/image.ts';
import { redisCli } from '../images/databases/redis-cli.ts';
import { kubeApiserver } from '../k8s/apiserver/index.ts';
import { EtcdDisk, etcdProgram, etcdTools } from '../k8s/etcd/index.ts';
import { kubeletProgram } from '../k8s/kubelet/index.ts';
import type { Shard } from '../kernel/index.ts';
import { commands } from '../shell/commands/index.ts';
import { machineCommands, redHatCommands, unitPrograms } from '../shell/commands/machine/index.ts';
import { startUfw } from '../shell/commands/machine/ufw.ts';
import { networkCommands } from '../shell/commands/net/index.ts';
import { htpasswd } from '../shell/commands/htpasswd.ts';
import { apk } from '../shell/commands/packages/apk.ts';
import { rpmTools } from '../shell/commands/packages/machine/dnf.ts';
import { packageTools } from '../shell/commands/packages/machine/tools.ts';
import { sshd } from '../shell/commands/net/sshd.ts';
import { shell } from '../shell/shell.ts';
import { type ApiResponder, ApiPort } from './inputs/api-port.ts';
import { controlPlaneImages, isPreloaded } from './control-plane-images.ts';
import {
  apiEndpointMachine,
  isNode,
  startsWithoutCluster,
  type WorldDefinition,
} from './definition.ts';
import { diskOf, programKubeconfig, setFilePermissions } from './disks/disks.ts';
import { InputHandler, inputAddress } from './inputs/input-handler.ts';
import { replyFromInternet, reachFrom } from '../internet/internet.ts';
import { traceInventory } from '../trace/inventory.ts';
import { webPage } from '../internet/web.ts';
import { addonsProgram } from '../programs/kubeadm/addons-program.ts';
import { finishedClusterOf } from './disks/finished-cluster.ts';
import { karmadaServices } from './federation/files.ts';
import { installerUnit, karmadaUnits } from './federation/units.ts';
import { rigUnits } from './rig/units.ts';
import { entryPointTools } from '../shell/commands/entry-point-tools.ts';
import { busybox } from '../shell/commands/wrappers.ts';
import { busyboxHttpd } from '../shell/commands/net/busybox-httpd.ts';
import { borgUnits } from '../programs/borg/disk.ts';
import {
  borgPrograms,
  clientPrograms,
  cloudPrograms,
  federationPrograms,
  laptopPrograms,
  programAddons,
  serverPrograms,
  versionedPrograms,
} from '../programs/index.ts';
import { apiPort } from '../programs/minikube/constants.ts';
import { makeErasable } from './disks/erasable.ts';
import { isCloudNodeImage } from './cloud/objects.ts';
import { diskNodePluginUnit } from '../programs/cloud/disks/node-plugin.ts';
import { providerUnits } from './cloud/units.ts';
import { HollowPower } from '../host/fleet/hollow-power.ts';
import { hollowNodesUnit } from '../programs/hollow-nodes/index.ts';
import { addons } from '../addons/index.ts';
import { installSystemFiles } from '../host/files/system-files.ts';
import { baseRelease, minorOf, releases } from '../lib/kubernetes/releases.ts';
import { downloadNote } from '../internet/downloads.ts';
import { installHugePageFiles } from '../host/kernel-facts/huge-pages.ts';
import { installAppArmorFiles } from '../host/kernel-facts/apparmor.ts';
import { mongoClients } from '../images/databases/mongosh.ts';
import { cfsslPrograms } from '../programs/cfssl/index.ts';
import { localZonePath, utcZonePath } from '../host/processes/local-time.ts';
import { nginxProgram } from '../images/nginx/program.ts';
import { arping } from '../shell/commands/net/arping.ts';
import { dpkgReconfigure } from '../shell/commands/packages/contents.ts';
import { microdnf } from '../shell/commands/packages/microdnf.ts';
import { packagedNginxVersions } from '../shell/commands/packages/nginx.ts';
import { Visitors } from './visitors/visitors.ts';
import { originalUrl } from '../lib/web/mirror-urls.ts';
import { revisionOf, originalRulesKey } from '../lib/corrections.ts';
import { apacheBench } from '../images/apache/benchmark.ts';
import { stressNg } from '../images/stress/stress-ng.ts';
import { stress } from '../images/stress/stress.ts';
import { desktopAddressOf } from '../programs/docker-desktop/addresses.ts';
import { installDockerDesktop } from '../programs/docker-desktop/index.ts';
import { receiveDockerImages } from '../programs/docker-desktop/shared-images.ts';
import { MachineRegistry } from '../host/runtime/machine-registry.ts';
import { userImageFactory } from '../images/described/user-image.ts';
import { packagedNodeCommands } from '../images/node/commands.ts';
import { otherReleasesOf } from '../addons/other-releases.ts';
import { nfsPrograms } from '../programs/nfs/index.ts';

/** The programs that every machine has. */
const userPrograms: readonly Program[] = [
  shell('sh'),
  shell('bash'),
  ...commands,
  ...networkCommands,
  ...machineCommands,
  ...packageTools,
  ...systemdPrograms,
  ...clientPrograms,
  dig,
  bindHost,
];
const named = (programs: readonly Program[]) =>
  programs.map((program) => [programKey(program.name, program.release), program] as const);
const atReleases = (programs: readonly Program[], all = releases): readonly Program[] =>
  all.flatMap((release) => programs.map((program) => ({ ...program, release })));
const inPath = userPrograms.map(({ name }) => name);
const onLaptop = [
  ...inPath,
  ...[...laptopPrograms, ...packagedNodeCommands].map(({ name }) => name),
];
/** All programs by name, including those that only containers can install. */
const byName = new Map(
  named([
    ...userPrograms,
    ...laptopPrograms,
    ...borgPrograms,
    ...cloudPrograms,
    ...federationPrograms,
    ...Object.values(packagedNginxVersions).map((release) => ({
      ...nginxProgram(release, false),
      release,
    })),
    ...packagedNodeCommands,
    apacheBench,
    stress,
    stressNg,
    apk,
    arping,
    dpkgReconfigure,
    microdnf,
    ...entryPointTools,
    busybox,
    busyboxHttpd,
    htpasswd,
    ...mongoClients,
    ...cfsslPrograms,
    redisCli('7.0.15'),
  ]),
);
/** The programs on the laptop, which can download another release of kubectl or kubeadm. */
const byNameOnLaptop = new Map([
  ...byName,
  ...named([...atReleases(versionedPrograms), ...nfsPrograms]),
]);
/** The programs on nodes, which also have the kubelet, kubeadm and a container runtime. */
export const byNameOnNodes = new Map([
  ...byNameOnLaptop,
  ...named([...serverPrograms, kubeletProgram(), containerd, runc, sshd, ...unitPrograms]),
  ...named([...redHatCommands, ...rpmTools()]),
  ...named(atReleases([containerd, ctr], [earlierContainerd, laterContainerd])),
  ...named(atReleases([kubeletProgram()])),
]);

const imagePrograms: ImagePrograms = {
  sh: shell('sh'),
  commands: Object.fromEntries(byName),
};

const build = (definitions: readonly ImageDefinition[]): Image[] =>
  definitions.flatMap((definition) => imagesOf(definition, imagePrograms));
const buildAllReleases = (definitions: readonly ImageDefinition[]): Image[] =>
  build([...definitions.flatMap(otherReleasesOf), ...definitions]);

/** Images are immutable, so all worlds share them. */
const addonImages = buildAllReleases([...addons, ...programAddons].flatMap(({ images }) => images));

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
  const components = build(controlPlaneImages([definition.release], servers, tools));
  const registry = new ImageRegistry(
    () => [
      ...workloadImages(imagePrograms, definition.release),
      ...addonImages,
      ...buildAllReleases(controlPlaneImages(releases, servers, tools)),
    ],
    (reference) => standInImage(reference, imagePrograms),
  );
  const images = [...imagesOf(pause, imagePrograms), ...components];
  const programs = new Map([...byNameOnNodes, ...named(tools)]);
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
    description.role === 'workstation' ? onLaptop : inPath,
  );
  const machine = new Machine(shard.site(name), { ...description, disk });
  const store = {
    ...shared,
    registry: new MachineRegistry(machine, shared.registry, userImageFactory(imagePrograms)),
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
    machine.downloads.get(url) ?? webPage(url, choices, definition.release, machine);
  machine.downloadNote = (url) => downloadNote(originalUrl(url));
  machine.kubernetesRelease =
    description.role === 'workstation' ? laptopRelease(definition) : definition.release;
  machine.fleet = definition.fleet;
  machine.reach = (host) => reachFrom(machine, host);
  machine.programs = description.role === 'workstation' ? byNameOnLaptop : store.programs;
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
    installDockerDesktop(machine, programKubeconfig(definition, 'vpnkit-controller'));
  if (description.role === 'load-balancer') installLoadBalancer(machine);
  if (description.role === 'hollow-host') installHollowHost(machine);
  if (description.isManaged) installProviderHost(definition, machine, store);
  else if (description.isStandalone) installKarmadaHost(definition, machine, store);
  if (!isNode(description)) return machine;
  const installSoftware = (): void => {
    if (definition.setup === 'rig')
      installSystemd(machine, rigUnits(store.servers, description.ip));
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
  for (const unit of ['ssh', ...karmadaServices])
    setUnitEnabled(machine.files, `${unit}.service`, true);
  const finished = finishedClusterOf(world, machine.description.cluster);
  installSystemd(machine, [...karmadaUnits(store.servers, finished), installerUnit(world)]);
}

function installProviderHost(world: WorldDefinition, machine: Machine, store: Installable): void {
  installSystemFiles(machine);
  installSystemd(machine, providerUnits(world, store.servers));
}

function installHollowHost(machine: Machine): void {
  const { site, fleet } = machine;
  if (fleet === undefined) return;
  machine.hollowPower = new HollowPower(site, fleet);
  installSystemFiles(machine);
  setUnitEnabled(machine.files, 'ssh.service', true);
  installSystemd(machine, [hollowNodesUnit(fleet, machine.hollowPower)]);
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
  if (definition.isDesktop) receiveDockerImages(runtime);
  if (definition.setup === 'kubeadm') {
    for (const image of images) {
      if (isPreloaded(image, machine.description.role, definition.release))
        runtime.loadImage(image);
    }
  }
  if (definition.isCloud)
    for (const image of addonImages) if (isCloudNodeImage(image)) runtime.loadImage(image);
  const finished = finishedClusterOf(definition, machine.description.cluster);
  const isFirst = definition.setup === 'kubeadm' && machine.name === finished.first.node;
  setFilePermissions(machine);
  installSystemFiles(machine);
  // On a bare machine, a systemd unit does this.
  if (definition.setup !== 'bare') machine.onBoot(startUfw);
  const systemUnits = definition.system === 'rocky' ? ['firewalld', 'sshd'] : ['ssh', 'ufw'];
  const units = definition.setup === 'bare' ? systemUnits : ['containerd', 'kubelet', 'ssh'];
  if (definition.hasBorg) units.push(...borgUnits(machine.description.role));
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
    definition.isCloud ? [diskNodePluginUnit] : isFirst ? [kubeadmAddons] : [],
  );
  if (definition.isCloud) makeErasable(machine, runtime);
}
