/**
 * /proc, generated on each read: the status, command line, environment, namespaces and root of each
 * process.
 *
 * Simplified (Linux): /proc/PID is read-only, and has only the most used files. /proc/self is a
 * container's first process, or a machine's newest process.
 */
import { type FileEntry, type FileError, Files } from '../files/files.ts';
import { modeOf, runtimeProfile } from '../kernel-facts/apparmor.ts';
import { startParameters } from '../kernel-facts/sysctl.ts';
import type { Machine } from '../machine.ts';
import { type ParameterScope, readParameter, writeParameter } from '../net/parameters.ts';
import type { Process } from '../processes/process.ts';
import { capabilityLines } from './capabilities.ts';
import { mountsOf } from './mounts.ts';
import {
  cgroupPathOf,
  commandOf,
  namespacesOf,
  type NamespaceType,
  namespaceTypes,
  type RuntimeIndex,
  type ContainerInfo,
  firstHostIdOf,
  idsPerPod,
} from './namespaces.ts';
import { oomAdjustmentOf, oomScoreOf } from './resources/oom-report.ts';
import type { SecurityConfig } from './config.ts';

const directory: FileEntry = { type: 'directory', mode: 0o555 };
/** These files describe the machine, regardless of the container's limits. */
const machineWideFiles = ['cpuinfo', 'loadavg', 'meminfo', 'swaps', 'uptime', 'version'];
const isParameter = (path: string): boolean => /^\/sys(\/|$)/.test(path);
const nameOf = (path: string): string => path.slice('/sys/'.length).replaceAll('/', '.');
/** `root` exists but is not listed. On Linux it is a link, which tree walks do not follow. */
const names = [
  'attr',
  'cgroup',
  'cmdline',
  'comm',
  'environ',
  'gid_map',
  'mounts',
  'ns',
  'oom_score',
  'oom_score_adj',
  'status',
  'uid_map',
];

/** The directories of the processes, as seen from a machine or from one of its containers. */
export class ProcessDirectories extends Files {
  protected readonly machine: Machine;
  protected readonly viewer: ContainerInfo | undefined;
  private readonly runtime: RuntimeIndex | undefined;

  constructor(machine: Machine, runtime: RuntimeIndex | undefined, viewer?: ContainerInfo) {
    super();
    this.machine = machine;
    this.runtime = runtime;
    this.viewer = viewer;
  }

  override entry(path: string): FileEntry | undefined {
    if (path === '/') return directory;
    const [, pid = '', name, ...below] = path.split('/');
    const process = this.find(pid);
    if (process === undefined) return undefined;
    if (name === 'root') return process.files.entry(`/${below.join('/')}`);
    if (name === undefined || (/^(attr|ns)$/.test(name) && below.length === 0)) return directory;
    if (name === 'ns') {
      const type = below.join('/') as NamespaceType;
      if (!namespaceTypes().includes(type)) return undefined;
      return { type: 'link', target: `${type}:[${namespacesOf(process, this.runtime)[type]}]` };
    }
    const text = this.textOf(process, [name, ...below].join('/'));
    const { uid: owner, gid: group } = process.identity;
    const mode = name === 'environ' ? 0o400 : 0o444;
    return text === undefined ? undefined : { type: 'file', text, mode, owner, group };
  }

  override list(path: string): readonly string[] | undefined {
    if (path === '/')
      return this.processes()
        .map((one) => String(this.pidOf(one)))
        .sort();
    const [, pid = '', name, ...below] = path.split('/');
    const process = this.find(pid);
    if (process === undefined) return undefined;
    if (name === 'root') return process.files.list(`/${below.join('/')}`);
    if (below.length > 0) return undefined;
    return name === undefined ? names : { attr: ['current'], ns: namespaceTypes() }[name];
  }

  private get pidNamespace(): string {
    return this.viewer?.config.pidNamespace ?? this.viewer?.id ?? 'host';
  }

  private pidOf(process: Process): number {
    return this.pidNamespace === 'host' ? process.pid : process.visiblePid;
  }

  private processes(): Process[] {
    const { pidNamespace } = this;
    return [...this.machine.processes.values()].filter(
      (process) => pidNamespace === 'host' || process.pidNamespace === pidNamespace,
    );
  }

  private find(pid: string): Process | undefined {
    const all = this.processes();
    if (pid !== 'self') return all.find((one) => String(this.pidOf(one)) === pid);
    return this.viewer?.process ?? all.findLast(({ container }) => container === undefined);
  }

  private textOf(process: Process, name: string): string | undefined {
    const container = this.runtime?.containers.get(process.container ?? '');
    const security =
      process.container === undefined ? { isPrivileged: true } : (container?.config.security ?? {});
    switch (name) {
      case 'attr/current': {
        const { appArmorProfile: own, isPrivileged, isUnconfined }: SecurityConfig = security;
        if (own !== undefined) return `${own} (${modeOf(this.machine.files, own)})\n`;
        return isPrivileged || isUnconfined ? 'unconfined\n' : `${runtimeProfile} (enforce)\n`;
      }
      case 'cgroup':
        return `0::${this.cgroupOf(process)}\n`;
      case 'cmdline':
        return process.args.map((word) => `${word}\0`).join('');
      case 'comm':
        return `${commandOf(process)}\n`;
      case 'environ':
        return Object.entries(process.env)
          .map(([key, value]) => `${key}=${value}\0`)
          .join('');
      case 'gid_map':
      case 'uid_map':
        return idMapLine(firstHostIdOf(process, this.runtime));
      case 'mounts':
        return mountsOf(process, this.runtime)
          .map(({ device, at, type, options }) => `${device} ${at} ${type} ${options} 0 0\n`)
          .join('');
      case 'oom_score':
        return `${oomScoreOf(process, this.runtime)}\n`;
      case 'oom_score_adj':
        return `${oomAdjustmentOf(process, this.runtime)}\n`;
      case 'status':
        return this.statusOf(process) + capabilityLines(security, process.identity.uid === 0);
      default:
        return undefined;
    }
  }

  /** Returns a process's control group, relative to the root of the viewer's cgroup namespace. */
  private cgroupOf(process: Process): string {
    const path = cgroupPathOf(process, this.runtime);
    const own = this.viewer?.config.security?.isPrivileged ? undefined : this.viewer?.process;
    if (own === undefined) return path;
    const [from, to] = [cgroupPathOf(own, this.runtime).split('/'), path.split('/')];
    const shared = from.findIndex((name, at) => name !== to[at]);
    return shared < 0 ? '/' : `${'/..'.repeat(from.length - shared)}/${to.slice(shared).join('/')}`;
  }

  private statusOf(process: Process): string {
    const { parent, identity } = process;
    const offset =
      firstHostIdOf(process, this.runtime) - (this.viewer?.sandbox.config.firstHostId ?? 0);
    const [uid, gid] = [identity.uid + offset, identity.gid + offset];
    const groups = identity.groups.map((id) => id + offset);
    const four = (id: number) => [id, id, id, id].join('\t');
    const pid = this.pidOf(process);
    const isHost = this.pidNamespace === 'host';
    const isVisible = isHost || parent?.pidNamespace === process.pidNamespace;
    const orphan = Number(isHost && pid !== 1);
    const parentPid = parent !== undefined && isVisible ? this.pidOf(parent) : orphan;
    const inner = isHost && !process.isInHostPidNamespace ? `\t${process.visiblePid}` : '';
    return (
      `Name:\t${commandOf(process)}\nUmask:\t0022\nState:\tS (sleeping)\nTgid:\t${pid}\n` +
      `Ngid:\t0\nPid:\t${pid}\nPPid:\t${parentPid}\nTracerPid:\t0\n` +
      `Uid:\t${four(uid)}\nGid:\t${four(gid)}\nFDSize:\t64\nGroups:\t${groups.join(' ')} \n` +
      `NSpid:\t${pid}${inner}\nThreads:\t1\n`
    );
  }
}

/** A container's /proc: its processes, and the files that describe the machine. */
export class ProcFiles extends ProcessDirectories {
  override entry(path: string): FileEntry | undefined {
    if (isParameter(path)) return this.parameterEntry(path);
    if (machineWideFiles.includes(path.slice(1))) return this.machine.files.entry(`/proc${path}`);
    // /proc/mounts is a link to the reading process's own mounts.
    return super.entry(path === '/mounts' ? '/self/mounts' : path);
  }

  override list(path: string): readonly string[] | undefined {
    if (isParameter(path)) return this.machineFiles().list(`/proc${path}`);
    const own = super.list(path);
    return path === '/' ? own?.concat([...machineWideFiles, 'mounts', 'sys'].sort()) : own;
  }

  /** Writes a kernel parameter. /proc is mounted read-only unless the container is privileged. */
  override write(path: string, text: string): FileError | undefined {
    if (!isParameter(path)) return 'EROFS';
    if (this.entry(path)?.type !== 'file') return 'ENOENT';
    if (this.viewer?.identity.uid !== 0) return 'EACCES';
    // A redirection truncates the file, which does not change a parameter, and then appends to it.
    const value = text.trim().split('\n').at(-1) ?? '';
    if (value !== '') writeParameter(this.scope, nameOf(path), value);
    return undefined;
  }

  private get scope(): ParameterScope {
    return { machine: this.machine, net: this.viewer?.sandbox.net ?? this.machine.net };
  }

  private parameterEntry(path: string): FileEntry | undefined {
    const entry = this.machineFiles().entry(`/proc${path}`);
    // A Pod may set a parameter that the simulated machine does not list.
    const own = this.scope.net.parameters.get(nameOf(path));
    if (entry === undefined && own !== undefined)
      return { type: 'file', mode: 0o644, text: `${own}\n` };
    if (entry?.type !== 'file') return entry;
    return { ...entry, text: `${readParameter(this.scope, nameOf(path)) ?? ''}\n` };
  }

  private machineFiles(): Files {
    startParameters(this.machine.files);
    return this.machine.files;
  }
}

/** Formats an ID map: the first ID inside the namespace, the first outside, and their number. */
function idMapLine(firstHostId: number): string {
  const numbers = [0, firstHostId, firstHostId === 0 ? 2 ** 32 - 1 : idsPerPod];
  return `${numbers.map((one) => String(one).padStart(10)).join(' ')}\n`;
}
