/** The initial contents of each machine's disk, as kubeadm leaves them. */
import { extras } from '#extras';
import { cniPackage } from '../../host/net/cni.ts';
import { executable, type FileTable, type Machine } from '../../host/index.ts';
import {
  containerdConfigPath,
  preparedConfigWith,
} from '../../host/runtime/containerd/read-config.ts';
import {
  certificateFileOf,
  credentialPaths,
  encodeCertificate,
  writeKubeconfig,
} from '../../k8s/client/index.ts';
import { systemUuidOf } from '../../host/kernel-facts/machine-id.ts';
import { nodePackageDatabase } from '../../shell/commands/packages/machine/database.ts';
import { bareDisk } from './bare-disk.ts';
import { isNode, startsWithoutCluster, type WorldDefinition } from '../definition.ts';
import { serverUrlOf } from '../../programs/kubeadm/configuration.ts';
import { controlPlaneFiles, nodeFiles } from '../../programs/kubeadm/phases/finished.ts';
import { finishedClusterOf } from './finished-cluster.ts';
import { adminKubeconfigOf, mergedKubeconfigOf } from './cluster-kubeconfigs.ts';
import { loadBalancerFiles } from '../../programs/haproxy/disk.ts';
import {
  containerdPackage,
  kubeadmPackage,
  kubeletPackage,
  runcPackage,
  sshPackage,
} from '../../internet/repositories/node-packages.ts';
import { rigFiles } from '../rig/files.ts';
import { hollowHost } from '../../host/fleet/fleet.ts';
import { baseRelease, componentsOf } from '../../lib/kubernetes/releases.ts';
import { homeOf } from '../../host/files/home.ts';
import { kubernetesRepositoryOf } from '../../shell/commands/packages/machine/lists.ts';
import { sampleManifests } from './sample-manifests.ts';
import { zoneFiles } from '../../host/processes/local-time.ts';
import { moduleParameterFiles } from '../../host/kernel-facts/modules.ts';
import { desktopHostsLines, desktopNode } from '../../programs/docker-desktop/addresses.ts';
import { nfsClientFiles } from '../../internet/repositories/nfs.ts';

/** Returns the API server's URL in kubeconfigs. */
function serverUrl(world: WorldDefinition): string {
  const { cluster, first } = finishedClusterOf(world);
  return serverUrlOf(cluster, first);
}

/** The directories in PATH besides /usr/bin. */
const emptyFolders = ['/usr/local/sbin', '/usr/local/bin', '/usr/sbin', '/sbin'];

type DefinedMachine = WorldDefinition['machines'][number];

/** A cache of disks, shared by all worlds with the same definition. */
const disks = new WeakMap<DefinedMachine, FileTable>();

/**
 * Returns the disk of a machine.
 * @param programs the names of the programs in /usr/bin.
 */
export function diskOf(
  world: WorldDefinition,
  machine: DefinedMachine,
  programs: readonly string[],
): FileTable {
  const known = disks.get(machine);
  if (known !== undefined) return known;
  const base = system(world, machine, programs);
  const disk = !isNode(machine)
    ? { ...base, ...otherMachine(world, machine) }
    : world.setup === 'bare'
      ? { ...bareDisk(base, world), ...serverFiles(world) }
      : { ...base, ...node(world, machine) };
  const whole =
    world.setup === 'minikube' && isNode(machine) ? extras().minikubeDisk(disk, machine) : disk;
  disks.set(machine, whole);
  return whole;
}

const hostsFiles = new WeakMap<WorldDefinition, string>();

/** Returns /etc/hosts, which lists every machine but minikube's workers. All machines share one string. */
function hostsFileOf(world: WorldDefinition): string {
  const known = hostsFiles.get(world);
  if (known !== undefined) return known;
  const listed = world.machines.filter(({ isSpare }) => !isSpare || world.setup !== 'minikube');
  const lines = listed.map(({ ip, name }) => `${ip} ${name}\n`);
  const text = `127.0.0.1 localhost\n${lines.join('')}`;
  hostsFiles.set(world, text);
  return text;
}

function system(
  world: WorldDefinition,
  { name, role, mac }: DefinedMachine,
  programs: readonly string[],
): FileTable {
  const home = homeOf(role);
  return {
    '/etc/hostname': `${name}\n`,
    '/sys/class/dmi/id/product_uuid': `${systemUuidOf({ name, mac })}\n`,
    '/sys/class/net/eth0/address': `${mac}\n`,
    '/etc/hosts': hostsFileOf(world),
    '/etc/resolv.conf': 'nameserver 192.168.56.1\n',
    // The kubelet reports this as the Node's osImage.
    '/etc/os-release':
      'PRETTY_NAME="Ubuntu 24.04.2 LTS"\nNAME="Ubuntu"\nVERSION_ID="24.04"\n' +
      'VERSION="24.04.2 LTS (Noble Numbat)"\nVERSION_CODENAME=noble\nID=ubuntu\nID_LIKE=debian\n',
    ...zoneFiles,
    ...((world.system !== 'rocky' || role === 'workstation') && { '/etc/timezone': 'Etc/UTC\n' }),
    ...(world.system !== 'rocky' && role !== 'workstation' && { '/etc/apparmor.d/': '' }),
    '/etc/bash_completion.d/': '',
    '/etc/debian_version': 'trixie/sid\n',
    [`${home}/.bashrc`]: 'alias k=kubectl\nalias ll="ls -l"\n',
    '/etc/passwd':
      'root:x:0:0:root:/root:/bin/bash\nnobody:x:65534:65534:nobody:/nonexistent:/usr/sbin/nologin\nlearner:x:1000:1000::/home/learner:/bin/bash\n',
    '/etc/group': `root:x:0:\n${world.system === 'rocky' ? 'wheel:x:10' : 'sudo:x:27'}:learner\n${world.system === 'rocky' ? 'nobody' : 'nogroup'}:x:65534:\nlearner:x:1000:\n`,
    // `k` must work in scripts too, where bash does not expand aliases.
    '/usr/local/bin/k': executable('kubectl'),
    ...Object.fromEntries(programs.map((program) => [`/usr/bin/${program}`, executable(program)])),
    ...Object.fromEntries(emptyFolders.map((folder) => [`${folder}/.keep`, ''])),
    [`${home}/.profile`]: 'if [ -d "$HOME/bin" ]; then\n  PATH="$HOME/bin:$PATH"\nfi\n',
    '/usr/local/share/ca-certificates/': '',
    '/bin/sh': executable('sh'),
    '/bin/bash': executable('bash'),
    ...(world.hasBorg &&
      extras().borgFiles(
        role,
        world.machines.filter((one) => one.role === 'worker'),
      )),
  };
}

/** The files and directories that a node's packages install. */
const packageFiles: FileTable = {
  ...containerdPackage(),
  ...runcPackage(),
  ...kubeletPackage(),
  ...kubeadmPackage(),
  ...sshPackage,
  ...cniPackage(),
  '/opt/cni/bin/.keep': '',
  '/etc/cni/net.d/.keep': '',
  '/etc/kubernetes/manifests/.keep': '',
  // The results of preparing the machine for kubeadm.
  '/etc/apt/keyrings/kubernetes-apt-keyring.gpg': 'public key 234654DA9A296436\n',
  '/etc/fstab': '/dev/sda1 / ext4 defaults 0 1\n#/swap.img\tnone\tswap\tsw\t0\t0\n',
  '/swap.img': '',
  '/etc/modules-load.d/k8s.conf': 'overlay\nbr_netfilter\n',
  '/etc/sysctl.d/k8s.conf': 'net.ipv4.ip_forward = 1\n',
};

/** Returns the files of a node that name its release. The base release holds no packages. */
const releaseFiles = (release: string): FileTable => ({
  '/etc/apt/sources.list.d/kubernetes.list': `deb [signed-by=/etc/apt/keyrings/kubernetes-apt-keyring.gpg] ${kubernetesRepositoryOf(release)}deb/ /\n`,
  [containerdConfigPath]: preparedConfigWith(
    `registry.k8s.io/pause:${componentsOf(release).pause}`,
  ),
  ...(release !== baseRelease && nodePackageDatabase(release)),
});

/** The kernel's state after boot, precomputed so that a finished cluster opens faster. */
const kernelStateFiles: FileTable = {
  '/proc/modules':
    'br_netfilter 32768 0 -\nbridge 425984 1 br_netfilter,\nstp 16384 1 bridge,\nllc 16384 2 bridge,stp,\noverlay 212992 0 -\n'.replaceAll(
      '\n',
      ' Live 0x0000000000000000\n',
    ),
  '/sys/fs/bpf/': '',
  '/sys/fs/cgroup/cgroup.controllers': 'cpuset cpu io memory hugetlb pids rdma misc\n',
  '/proc/swaps': 'Filename\t\t\t\tType\t\tSize\t\tUsed\t\tPriority\n',
  '/proc/sys/net/ipv4/ip_forward': '1\n',
  ...moduleParameterFiles('br_netfilter'),
};

function workstation(world: WorldDefinition): FileTable {
  const files = sampleManifests.map(({ name, text }) => [`/home/learner/${name}`, text] as const);
  return {
    ...(startsWithoutCluster(world) ? {} : { '/home/learner/.kube/config': adminConfig(world) }),
    ...(world.isDesktop && { '/etc/hosts': hostsFileOf(world) + desktopHostsLines }),
    '/etc/apt/keyrings/': '',
    '/etc/apt/sources.list.d/': '',
    '/home/learner/.ssh/config': 'Host *\n  User root\n',
    '/home/learner/.ssh/id_ed25519.pub': learnerKey,
    ...(world.machines.some(({ isStandalone, isManaged }) => isStandalone && !isManaged) &&
      extras().federationLaptopFiles()),
    ...(world.isCloud && {
      '/usr/local/bin/nodepool': executable('nodepool'),
      ...extras().cloudSamples,
    }),
    ...Object.fromEntries(files),
  };
}

/** The learner's public SSH key. */
const learnerKey =
  'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIKubariumKubariumKubariumKubariumKubarium0a learner@laptop\n';

/** The files that a server installation has on every operating system. */
const serverFiles = (world: WorldDefinition): FileTable => ({
  '/root/.ssh/authorized_keys': learnerKey,
  // Cluster installation guides assume an ordinary user with sudo.
  '/home/learner/.ssh/authorized_keys': startsWithoutCluster(world) ? learnerKey : '',
  '/etc/sudoers': `root ALL=(ALL) ALL\n%${world.system === 'rocky' ? 'wheel' : 'sudo'} ALL=(ALL) NOPASSWD: ALL\n@includedir /etc/sudoers.d\n`,
  '/etc/sudoers.d/': '',
  '/etc/default/grub': 'GRUB_DEFAULT=0\nGRUB_CMDLINE_LINUX_DEFAULT=""\nGRUB_CMDLINE_LINUX=""\n',
});

/** Returns the administrator's kubeconfig for one cluster, or for all of them. */
function adminConfig(world: WorldDefinition, cluster?: string): string {
  if (cluster !== undefined) return adminKubeconfigOf(world, cluster);
  if (world.clusters !== undefined) return mergedKubeconfigOf(world);
  const name = (world.isDesktop && desktopNode) || (world.isCloud && 'cloud');
  return writeKubeconfig({
    release: world.release,
    clusterName: 'kubernetes',
    server: serverUrl(world),
    userName: 'kubernetes-admin',
    subject: { commonName: 'kubernetes-admin', organizations: ['kubeadm:cluster-admins'] },
    ...(name && {
      clusterName: name,
      contextName: name,
      userName: name,
      authority: encodeCertificate({ commonName: 'kubernetes', organizations: [] }),
    }),
  });
}

/** Returns the kubeconfig of a program that administers the cluster from outside. */
export const programKubeconfig = (world: WorldDefinition, userName: string): string =>
  writeKubeconfig({
    release: world.release,
    clusterName: 'kubernetes',
    server: serverUrl(world),
    userName,
    subject: { commonName: userName, organizations: ['system:masters'] },
  });

function otherMachine(
  world: WorldDefinition,
  { role, cluster, isManaged }: DefinedMachine,
): FileTable {
  if (role === 'workstation') return workstation(world);
  if (isManaged) return { ...kernelStateFiles, ...extras().providerFiles(world) };
  if (role === 'load-balancer') return loadBalancer(world);
  if (cluster !== undefined)
    return { ...sshPackage, ...serverFiles(world), ...extras().karmadaFiles(world, cluster) };
  const kubeconfig = programKubeconfig(world, hollowHost);
  return { ...sshPackage, ...serverFiles(world), [extras().hollowKubeconfig]: kubeconfig };
}

const loadBalancer = ({ machines }: WorldDefinition): FileTable => ({
  ...sshPackage,
  ...loadBalancerFiles(machines.filter(({ role }) => role === 'control-plane')),
  '/root/.ssh/authorized_keys': learnerKey,
});

function node(world: WorldDefinition, description: DefinedMachine): FileTable {
  const { name, role, cluster } = description;
  if (world.setup === 'rig') return rigFiles(serverUrl(world));
  const finished = finishedClusterOf(world, cluster);
  const machine = {
    ...packageFiles,
    ...releaseFiles(world.release),
    ...((world.isCloud || world.isDesktop || world.setup === 'minikube') && nfsClientFiles),
    ...serverFiles(world),
  };
  if (startsWithoutCluster(world)) return machine;
  const common: FileTable = { ...machine, ...kernelStateFiles, ...nodeFiles(name, finished) };
  if (world.isCloud) return { ...common, ...extras().poolNodeFiles(finished, description) };
  if (role !== 'control-plane') return common;
  return {
    ...common,
    ...controlPlaneFiles(name, finished),
    '/root/.kube/config': adminConfig(world, cluster),
    '/usr/local/bin/etcdctl': executable('etcdctl'),
    '/usr/local/bin/etcdutl': executable('etcdutl'),
  };
}

/** Sets the links, owners and modes on a node's disk, which a `FileTable` cannot express. */
export function setFilePermissions(machine: Machine): void {
  const { files, description } = machine;
  const openTmp = () => files.setAttributes('/tmp', { mode: 0o1777 });
  openTmp();
  machine.onHalt(openTmp);
  const mountSharedMemory = () => {
    files.remove('/dev/shm');
    files.makeDirectory('/dev/shm');
    files.setAttributes('/dev/shm', { mode: 0o1777 });
  };
  mountSharedMemory();
  machine.onHalt(mountSharedMemory);
  files.setAttributes('/home/learner', { owner: 1000, group: 1000 });
  if (files.stat('/etc/sysconfig')) files.link('/etc/sysconfig/selinux', '/etc/selinux/config');
  const secret =
    /^\/(etc\/kubernetes\/.*\.(conf|key|yaml)|var\/lib\/kubelet\/.*\.pem|root\/\.kube\/config)$/;
  for (const path in description.disk)
    if (secret.test(path)) files.setAttributes(path, { mode: 0o600 });
  // The kubelet's current certificate is a link to a file that is named after its date.
  const pem = description.disk[credentialPaths.current];
  if (pem === undefined) return;
  const dated = certificateFileOf(machine.site.clock);
  files.write(dated, pem, 0o600);
  files.link(credentialPaths.current, dated);
}
