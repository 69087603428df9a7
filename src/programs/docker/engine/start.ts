/** Prepares one run of a container: its network, ports and mounts. Follows moby's daemon/start.go. */
import { Files, type Machine, parentOf, type Process } from '../../../host/index.ts';
import { anyAddress } from '../../../host/net/bind.ts';
import { bindMountView } from '../../../host/files/laptop-files.ts';
import { gatewayOf } from '../../../host/net/bridge.ts';
import { stackOf } from '../../../host/net/stack.ts';
import type { ContainerConfig, ContainerMount } from '../../../host/runtime/config.ts';
import type { ContainerSandbox } from '../../../host/runtime/container.ts';
import { sharedMemoryBytes } from '../../../host/runtime/mounts.ts';
import type { EngineContainer } from './container.ts';
import { EngineError, type Flavor } from './errors.ts';
import { spawnIdle } from './idle-process.ts';
import { shortId } from './ids.ts';
import { nameServerAddress, serveNames, upstreamServers } from './name-server.ts';
import type { Network, Networks } from './networks.ts';
import { publishPort } from './ports.ts';
import type { PortBinding } from './spec.ts';
import { standInPlanOf } from './stand-in.ts';
import type { Volumes } from './volumes.ts';

/** The parts of an engine that a start needs. */
export interface StartingEngine {
  readonly machine: Machine;
  readonly flavor: Flavor;
  readonly isRootless: boolean;
  readonly networks: Networks;
  readonly volumes: Volumes;
  readonly containers: ReadonlyMap<string, EngineContainer>;
  /** Returns a port of the machine that is not in use. */
  freePort(): number;
}

export interface PreparedRun {
  readonly sandbox: ContainerSandbox;
  readonly config: ContainerConfig;
  readonly ports: readonly PortBinding[];
  /** Removes the network namespace and frees the ports. */
  readonly release: () => void;
}

/** The files that the engine writes for each run, and mounts over those of the image. */
export const networkFiles = ['/etc/hostname', '/etc/hosts', '/etc/resolv.conf'];

export const networkOf = (
  { networks }: Pick<StartingEngine, 'networks'>,
  { spec }: EngineContainer,
): Network | undefined => networks.find(spec.network ?? 'default');

/** Sets up everything for a run. If it throws, nothing is left. */
export function prepareRun(engine: StartingEngine, container: EngineContainer): PreparedRun {
  const { machine, flavor } = engine;
  const { id, spec, name } = container;
  const network = networkOf(engine, container);
  if (network === undefined)
    throw new EngineError(
      `failed to set up container networking: network ${spec.network} not found`,
    );
  const user = resolveUser(container.root, container.user);
  const mounts = mountsOf(engine, container);
  const net = engine.networks.attach(network, id);
  const shim =
    flavor === 'docker'
      ? spawnIdle(machine, 'containerd-shim-runc-v2', ['-namespace', 'moby', '-id', id])
      : spawnIdle(machine, 'conmon', ['-c', id, '-n', name]);
  const processes = [shim];
  const release = () => {
    for (const process of processes) process.end(0);
    stackOf({ machine }).removeNamespace(id);
  };
  const ports: PortBinding[] = [];
  for (const wanted of network.driver === 'bridge' ? wantedPorts(container) : []) {
    const binding = { ...wanted, hostPort: wanted.hostPort || engine.freePort() };
    const target = { machine, flavor, ip: net.ip ?? '', subnet: network.subnet };
    const problem = bindingProblem(engine, binding, ports);
    const proxy = problem === undefined ? publishPort(target, binding) : undefined;
    if (proxy === undefined) {
      release();
      throw portError(container, binding, target.ip, problem ?? 'address already in use');
    }
    processes.push(proxy);
    ports.push(binding);
  }
  if (!network.isPredefined)
    serveNames(shim, net, (wanted) => addressesOf(engine, network, wanted), network.isInternal);
  const isHostNetwork = network.driver === 'host';
  const hostname = isHostNetwork ? (spec.hostname ?? machine.name) : container.hostname;
  const own = new Files({
    '/etc/hostname': `${hostname}\n`,
    '/etc/hosts': hostsFile(engine, container, network, net.ip),
    '/etc/resolv.conf': resolvConf(shim, network),
  });
  const isReadOnly = spec.security?.isRootReadOnly === true;
  const ownMounts = networkFiles
    .filter((path) => !mounts.some(({ containerPath }) => containerPath === path))
    .map((path) => ({ containerPath: path, files: own, from: path, isReadOnly }));
  const sharedMemory = new Files({}, () => machine.site.clock);
  const common = { name, attempt: container.endedRuns, labels: container.labels };
  // A build's steps are not listed, and run their commands.
  const standIn = engine.containers.has(id) ? standInPlanOf(machine, container) : undefined;
  return {
    sandbox: {
      id,
      net,
      sharedMemory,
      config: { ...common, namespace: '', uid: id, hostname, isHostNetwork, hostPorts: [] },
    },
    config: {
      ...common,
      ...user,
      ...(standIn !== undefined && { standIn }),
      image: spec.imageName,
      command: container.args,
      args: [],
      env: {
        ...(spec.hasTty === true && { TERM: 'xterm' }),
        ...(flavor === 'podman' && { container: 'podman' }),
        ...spec.env,
      },
      workingDir: container.workingDir,
      security: { isFiltered: spec.security?.isPrivileged !== true, ...spec.security },
      mounts: [...mounts, ...ownMounts],
      hasTty: spec.hasTty === true,
      hasStdin: spec.hasStdin === true || spec.hasTty === true,
      isStdinOnce: spec.isStdinOnce === true,
      memoryLimitBytes: spec.memoryBytes,
      ...(spec.cpuMillis !== undefined && { cpuLimitMillis: spec.cpuMillis }),
    },
    ports,
    release,
  };
}

/** Looks up `USER[:GROUP]` in a container's /etc/passwd and /etc/group. */
export function resolveUser(root: Files, text: string): Pick<ContainerConfig, 'user' | 'group'> {
  const [user = '', group = ''] = text.split(':');
  const idOf = (kind: string, file: string, name: string): number => {
    if (/^\d+$/.test(name)) return Number(name);
    if (name === 'root') return 0;
    const lines = (root.read(`/etc/${file}`) ?? '').split('\n').map((line) => line.split(':'));
    const id = lines.find(([first]) => first === name)?.[2];
    if (id !== undefined) return Number(id);
    throw new EngineError(`unable to find ${kind} ${name}: no matching entries in ${file} file`);
  };
  if (user !== '') idOf('user', 'passwd', user);
  return { user: user || 'root', ...(group !== '' && { group: idOf('group', 'group', group) }) };
}

/** Returns the mounts of a container, parents first. Creates missing directories on the machine. */
export function mountsOf(
  { machine, volumes, isRootless }: Pick<StartingEngine, 'machine' | 'volumes' | 'isRootless'>,
  { mounts, root }: EngineContainer,
): ContainerMount[] {
  const sorted = mounts.toSorted((a, b) => a.target.length - b.target.length);
  return sorted.map(({ type, source, target: containerPath, isReadOnly }) => {
    if (type === 'tmpfs') {
      const files = new Files({}, () => machine.site.clock);
      files.setAttributes('/', { mode: 0o1777 });
      return { containerPath, files, from: '/', isReadOnly, memoryBytes: sharedMemoryBytes };
    }
    // Mounting /dev/null hides a file of the image.
    if (source === '/dev/null')
      return { containerPath, files: new Files({ '/null': '' }), from: '/null', isReadOnly };
    // Without a root daemon, the container's root is the learner, whose files have no recorded owner.
    const showsOwners =
      type === 'bind' && machine.description.role === 'workstation' && !isRootless;
    const files = showsOwners ? bindMountView(machine.files) : machine.files;
    const from = type === 'bind' ? files.follow(source) : volumes.ensure(source).path;
    if (files.stat(from) === undefined) files.makeDirectory(from);
    const isFile = files.stat(from)?.type === 'file';
    if (isFile && root.stat(containerPath)?.type === 'directory') {
      throw new EngineError(
        `error mounting "${from}" to rootfs at "${containerPath}": not a directory: Are you trying to mount a directory onto a file (or vice-versa)? Check if the specified host path exists and is the expected type`,
      );
    }
    if (isFile && root.stat(containerPath) === undefined) {
      root.makeDirectory(parentOf(containerPath));
      root.write(containerPath, '');
    }
    return { containerPath, files, from, isReadOnly };
  });
}

function wantedPorts({ spec, exposedPorts }: EngineContainer): readonly PortBinding[] {
  const { ports = [], publishesAll } = spec;
  const named = ports.map(({ containerPort, protocol }) => `${containerPort}/${protocol}`);
  const others = exposedPorts.filter((port) => publishesAll === true && !named.includes(port));
  return ports.concat(
    others.map((port) => ({
      hostIp: anyAddress,
      hostPort: 0,
      containerPort: parseInt(port, 10),
      protocol: port.endsWith('/udp') ? 'udp' : 'tcp',
    })),
  );
}

const allocated = 'port is already allocated';
const privileged = 'permission denied';

function bindingProblem(
  { containers, machine, isRootless }: StartingEngine,
  { hostIp, hostPort, protocol }: PortBinding,
  own: readonly PortBinding[],
): string | undefined {
  if (hostIp !== anyAddress && !machine.net.isLocal(hostIp))
    return 'cannot assign requested address';
  if (isRootless && hostPort < 1024) return privileged;
  const isSame = (other: PortBinding) =>
    other.hostPort === hostPort &&
    other.protocol === protocol &&
    (other.hostIp === hostIp || other.hostIp === anyAddress || hostIp === anyAddress);
  const all = [...containers.values()].flatMap(({ ports }) => ports);
  return [...all, ...own].some(isSame) ? allocated : undefined;
}

function portError(
  { name, id }: EngineContainer,
  { hostIp, hostPort, containerPort, protocol }: PortBinding,
  ip: string,
  problem: string,
): EngineError {
  const address = `${hostIp}:${hostPort}`;
  const cause =
    problem === allocated
      ? `Bind for ${address} failed: ${problem}`
      : `failed to bind host port for ${address}:${ip}:${containerPort}/${protocol}: ${problem}`;
  const advice =
    problem === privileged
      ? `cannot expose privileged port ${hostPort}, you can add 'net.ipv4.ip_unprivileged_port_start=${hostPort}' to /etc/sysctl.conf (currently 1024), or choose a larger port number (>= 1024): `
      : '';
  return new EngineError(
    `failed to set up container networking: driver failed programming external connectivity on endpoint ${name} (${id}): ${cause}`,
    `rootlessport ${advice}listen ${protocol} ${address}: bind: ${problem === allocated ? 'address already in use' : problem}`,
  );
}

/** Returns the addresses of the running containers that have a name on a network. */
function addressesOf(engine: StartingEngine, network: Network, wanted: string): string[] {
  return [...engine.containers.values()].flatMap((other) => {
    const { name, id, hostname, spec, ip } = other;
    const names = [name, `${name}.${network.name}`, shortId(id), hostname, ...(spec.aliases ?? [])];
    const isNamed = names.some((one) => one.toLowerCase() === wanted);
    return isNamed && ip !== undefined && networkOf(engine, other) === network ? ip : [];
  });
}

function hostsFile(
  { machine, flavor, networks }: StartingEngine,
  { spec, hostname, name }: EngineContainer,
  network: Network,
  ip: string | undefined,
): string {
  const gateway = gatewayOf(network.subnet || networks.standard.subnet);
  const extra = (spec.extraHosts ?? [])
    .map(([host, address]) => `${address === 'host-gateway' ? gateway : address}\t${host}\n`)
    .join('');
  if (network.driver === 'host') return (machine.files.read('/etc/hosts') ?? '') + extra;
  const local = '127.0.0.1\tlocalhost\n::1\tlocalhost ip6-localhost ip6-loopback\n';
  if (ip === undefined) return local + extra;
  if (flavor === 'docker') return `${local}${extra}${ip}\t${hostname}\n`;
  return `${local}${extra}${gateway}\thost.containers.internal\n${ip}\t${hostname} ${name}\n`;
}

function resolvConf(onMachine: Process, { isPredefined }: Network): string {
  if (!isPredefined) return `nameserver ${nameServerAddress}\noptions ndots:0\n`;
  return upstreamServers(onMachine)
    .map((server) => `nameserver ${server}\n`)
    .join('');
}

/** Translates the runtime's message for a process that could not start. */
export function startError(message: string, [program = '']: readonly string[]): EngineError {
  const text = message.replace('create containerd task', 'create task for container');
  if (/executable file not found|no such file or directory/.test(message)) {
    const where = program.includes('/') ? '' : ' in $PATH';
    return new EngineError(
      text,
      `crun: executable file \`${program}\` not found${where}: No such file or directory: OCI runtime attempted to invoke a command that was not found`,
      127,
    );
  }
  if (!/permission denied|is a directory/.test(message)) return new EngineError(text, text, 127);
  return new EngineError(
    text,
    'crun: open executable: Permission denied: OCI permission denied',
    126,
  );
}
