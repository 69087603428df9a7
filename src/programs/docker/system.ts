/** `version`, `info` and `system prune`. */
import { kernelRelease } from '../../host/kernel-facts/index.ts';
import { containerdRelease } from '../../host/runtime/containerd/releases.ts';
import { memoryCapacityOf } from '../../host/runtime/index.ts';
import type { JsonObject } from '../../lib/json.ts';
import { clearBuildCache } from './build/engine-host.ts';
import type { CommandContext, DockerCommand } from './command.ts';
import { pruneContainers } from './containers/lifecycle.ts';
import { NotSimulatedError } from './engine/errors.ts';
import { confirm, deletedText } from './filters.ts';
import { humanSize, runTemplate } from './format.ts';
import { pruneImages } from './images/remove.ts';
import { pruneNetworks } from './networks.ts';
import { dockerCommit, dockerVersion, podmanVersion } from './versions.ts';
import { pruneVolumes } from './volumes.ts';

const formatFlag = { 'f,format=string': "How to print: a Go template or 'json'" };

/** Prints a text, or with `--format` the data behind it. */
function show({ process, flags, flavor }: CommandContext, text: string, data: JsonObject): void {
  const format = flags.value('format');
  process.print(format === undefined ? text : `${runTemplate(flavor, format, data)}\n`);
}

const clientVersion = `Client: Docker Engine - Community
 Version:           ${dockerVersion}
 API version:       1.50
 Go version:        go1.24.3
 Git commit:        ${dockerCommit}
 OS/Arch:           linux/amd64
 Context:           default
`;

const serverVersion = `
Server: Docker Engine - Community
 Engine:
  Version:          ${dockerVersion}
  API version:      1.50 (minimum version 1.24)
  Go version:       go1.24.3
  OS/Arch:          linux/amd64
  Experimental:     false
 containerd:
  Version:          ${containerdRelease}
`;

const version: DockerCommand = {
  names: ['version'],
  usage: '[OPTIONS]',
  summary: 'Show the version information',
  flags: formatFlag,
  argumentCount: [0, 0],
  withoutEngine(process, error) {
    process.print(clientVersion);
    throw error;
  },
  run(context) {
    if (context.flavor === 'docker') {
      const part = {
        Version: dockerVersion,
        ApiVersion: '1.50',
        APIVersion: '1.50',
        Os: 'linux',
        Arch: 'amd64',
      };
      return show(context, clientVersion + serverVersion, { Client: part, Server: part });
    }
    const text = `Client:       Podman Engine\nVersion:      ${podmanVersion}\nAPI Version:  ${podmanVersion}\nGo Version:   go1.22.2\nOS/Arch:      linux/amd64\n`;
    const Client = { Version: podmanVersion, APIVersion: podmanVersion, OsArch: 'linux/amd64' };
    show(context, text, { Version: podmanVersion, Client });
  },
};

function infoOf({ engine }: CommandContext) {
  const { machine, containers, images, dataRoot } = engine;
  const running = [...containers.values()].filter(({ isActive }) => isActive).length;
  return {
    Containers: containers.size,
    ContainersRunning: running,
    ContainersPaused: 0,
    ContainersStopped: containers.size - running,
    Images: images.byId.size,
    ServerVersion: dockerVersion,
    Driver: 'overlay2',
    LoggingDriver: 'json-file',
    CgroupDriver: 'systemd',
    CgroupVersion: '2',
    Swarm: engine.swarm?.describe().data ?? { LocalNodeState: 'inactive' },
    KernelVersion: kernelRelease(machine.files),
    OperatingSystem:
      /^PRETTY_NAME="(.*)"/m.exec(machine.files.read('/etc/os-release') ?? '')?.[1] ?? 'Linux',
    OSType: 'linux',
    Architecture: 'x86_64',
    NCPU: machine.description.cpus,
    MemTotal: memoryCapacityOf(machine),
    Name: machine.name,
    DockerRootDir: dataRoot,
  };
}

const clientInfo = `Client: Docker Engine - Community\n Version:    ${dockerVersion}\n Context:    default\n Debug Mode: false\n\nServer:\n`;

const dockerInfo = (
  data: ReturnType<typeof infoOf>,
  swarm = 'inactive',
): string => `${clientInfo} Containers: ${data.Containers}
  Running: ${data.ContainersRunning}
  Paused: 0
  Stopped: ${data.ContainersStopped}
 Images: ${data.Images}
 Server Version: ${dockerVersion}
 Storage Driver: ${data.Driver}
 Logging Driver: ${data.LoggingDriver}
 Cgroup Driver: ${data.CgroupDriver}
 Cgroup Version: ${data.CgroupVersion}
 Swarm: ${swarm}
 Default Runtime: runc
 Kernel Version: ${data.KernelVersion}
 Operating System: ${data.OperatingSystem}
 OSType: linux
 Architecture: x86_64
 CPUs: ${data.NCPU}
 Total Memory: ${Number((data.MemTotal / 2 ** 30).toPrecision(4))}GiB
 Name: ${data.Name}
 Docker Root Dir: ${data.DockerRootDir}
`;

const podmanInfo = (data: ReturnType<typeof infoOf>, isRootless: boolean): string => `host:
  arch: amd64
  cgroupManager: systemd
  cgroupVersion: v2
  cpus: ${data.NCPU}
  hostname: ${data.Name}
  kernel: ${data.KernelVersion}
  memTotal: ${data.MemTotal}
  networkBackend: netavark
  ociRuntime:
    name: crun
  os: linux
  security:
    rootless: ${isRootless}
store:
  containerStore:
    number: ${data.Containers}
    paused: 0
    running: ${data.ContainersRunning}
    stopped: ${data.ContainersStopped}
  graphDriverName: overlay
  graphRoot: ${data.DockerRootDir}
  imageStore:
    number: ${data.Images}
version:
  Version: ${podmanVersion}
`;

const info: DockerCommand = {
  names: ['system info', 'info'],
  usage: '[OPTIONS]',
  summary: 'Display system-wide information',
  flags: formatFlag,
  argumentCount: [0, 0],
  withoutEngine(process, error) {
    process.print(clientInfo);
    throw error;
  },
  run(context) {
    const { flavor, flags, engine } = context;
    const data = infoOf(context);
    if (flavor === 'podman' && flags.has('format'))
      throw new NotSimulatedError('the option --format of podman info');
    show(
      context,
      flavor === 'docker'
        ? dockerInfo(data, engine.swarm?.describe().text)
        : podmanInfo(data, engine.isRootless),
      data,
    );
  },
};

const prune: DockerCommand = {
  names: ['system prune'],
  usage: '[OPTIONS]',
  summary: 'Remove unused data',
  flags: {
    'a,all': 'Also delete tagged images that no container uses',
    'f,force': 'Do not ask first',
    volumes: 'Prune anonymous volumes',
  },
  notSimulated: 'filter external',
  argumentCount: [0, 0],
  *run(context) {
    const { engine, flags, flavor, process } = context;
    const isAll = flags.has('all');
    const parts = [
      'all stopped containers',
      'all networks not used by at least one container',
      ...(flags.has('volumes')
        ? [
            `all ${flavor === 'docker' ? 'anonymous ' : ''}volumes not used by at least one container`,
          ]
        : []),
      isAll
        ? 'all images without at least one container associated to them'
        : 'all dangling images',
      'all build cache',
    ];
    if (
      !(yield* confirm(
        context,
        `This will remove:\n${parts.map((part) => `  - ${part}\n`).join('')}`,
      ))
    )
      return;
    const containers = pruneContainers(context);
    const networks = pruneNetworks(context);
    const volumes = flags.has('volumes')
      ? pruneVolumes(context, flavor === 'podman')
      : { names: [], bytes: 0 };
    const images = pruneImages(engine, isAll);
    const bytes = containers.bytes + volumes.bytes + images.bytes + clearBuildCache(engine);
    process.print(
      deletedText(context, 'Containers', containers.ids) +
        deletedText(context, 'Networks', networks) +
        deletedText(context, 'Volumes', volumes.names) +
        `${images.text}Total reclaimed space: ${humanSize(bytes, 4)}\n`,
    );
  },
};

export const systemCommands: readonly DockerCommand[] = [version, info, prune];
