/**
 * A container's /proc, generated on each read: the status, command line, environment and root of
 * each of its processes.
 */
import { type FileEntry, type FileError, Files } from '../files.ts';
import { modeOf } from '../kernel-facts/apparmor.ts';
import type { Machine } from '../machine.ts';
import { type ParameterScope, readParameter, writeParameter } from '../net/parameters.ts';
import type { Process } from '../process.ts';
import { capabilityLines } from './capabilities.ts';
import type { Container } from './container.ts';
import { mountsOf } from './mounts.ts';
import { startParameters } from '../kernel-facts/sysctl.ts';

const directory: FileEntry = { type: 'directory', mode: 0o555 };
/** These files describe the machine, regardless of the container's limits. */
const machineWideFiles = ['cpuinfo', 'loadavg', 'meminfo', 'swaps', 'uptime', 'version'];
const isParameter = (path: string): boolean => /^\/sys(\/|$)/.test(path);
const nameOf = (path: string): string => path.slice('/sys/'.length).replaceAll('/', '.');
/** `root` exists but is not listed. On Linux it is a link, which tree walks do not follow. */
const names = ['attr', 'cgroup', 'cmdline', 'comm', 'environ', 'mounts', 'status'];

export class ProcFiles extends Files {
  private readonly machine: Machine;
  private readonly container: Container;

  constructor(machine: Machine, container: Container) {
    super();
    this.machine = machine;
    this.container = container;
  }

  override entry(path: string): FileEntry | undefined {
    if (path === '/') return directory;
    if (isParameter(path)) return this.parameterEntry(path);
    if (machineWideFiles.includes(path.slice(1))) return this.machine.files.entry(`/proc${path}`);
    // /proc/mounts is a link to the reading process's own mounts.
    const [, pid = '', name, ...below] = (path === '/mounts' ? '/1/mounts' : path).split('/');
    const process = this.find(pid);
    if (process === undefined) return undefined;
    if (name === undefined) return directory;
    if (name === 'root') return process.files.entry(`/${below.join('/')}`);
    if (name === 'attr' && below.length === 0) return directory;
    const text = this.textOf(process, [name, ...below].join('/'));
    return text === undefined ? undefined : { type: 'file', text, mode: 0o444 };
  }

  override list(path: string): readonly string[] | undefined {
    if (path === '/')
      return this.processes()
        .map(({ visiblePid }) => String(visiblePid))
        .sort()
        .concat([...machineWideFiles, 'mounts', 'sys'].sort());
    if (isParameter(path)) return this.machineFiles().list(`/proc${path}`);
    const [, pid = '', name, ...below] = path.split('/');
    const process = this.find(pid);
    if (name === 'root') return process?.files.list(`/${below.join('/')}`);
    if (name === 'attr' && below.length === 0) return ['current'];
    return process === undefined || name !== undefined ? undefined : names;
  }

  /** Writes a kernel parameter. /proc is mounted read-only unless the container is privileged. */
  override write(path: string, text: string): FileError | undefined {
    if (!isParameter(path)) return 'EROFS';
    if (this.entry(path)?.type !== 'file') return 'ENOENT';
    if (this.container.identity.uid !== 0) return 'EACCES';
    // A redirection truncates the file, which does not change a parameter, and then appends to it.
    const value = text.trim().split('\n').at(-1) ?? '';
    if (value !== '') writeParameter(this.scope, nameOf(path), value);
    return undefined;
  }

  private get scope(): ParameterScope {
    return { machine: this.machine, net: this.container.sandbox.net ?? this.machine.net };
  }

  private parameterEntry(path: string): FileEntry | undefined {
    const entry = this.machineFiles().entry(`/proc${path}`);
    if (entry?.type !== 'file') return entry;
    return { ...entry, text: `${readParameter(this.scope, nameOf(path)) ?? ''}\n` };
  }

  private machineFiles(): Files {
    startParameters(this.machine.files);
    return this.machine.files;
  }

  private processes(): Process[] {
    const { id, config } = this.container;
    const { pidNamespace = id } = config;
    return [...this.machine.processes.values()].filter(
      (process) => pidNamespace === 'host' || process.pidNamespace === pidNamespace,
    );
  }

  private find(pid: string): Process | undefined {
    const all = this.processes();
    return all.find(({ visiblePid }) => pid === 'self' || String(visiblePid) === pid);
  }

  private textOf(process: Process, name: string): string | undefined {
    switch (name) {
      case 'attr/current': {
        const { appArmorProfile: own, isPrivileged } = this.container.config.security ?? {};
        if (own !== undefined) return `${own} (${modeOf(this.machine.files, own)})\n`;
        return isPrivileged === true ? 'unconfined\n' : 'cri-containerd.apparmor.d (enforce)\n';
      }
      case 'cgroup':
        return '0::/\n';
      case 'cmdline':
        return process.args.map((word) => `${word}\0`).join('');
      case 'comm':
        return `${commandOf(process)}\n`;
      case 'environ':
        return Object.entries(process.env)
          .map(([key, value]) => `${key}=${value}\0`)
          .join('');
      case 'mounts':
        return mountsOf(process)
          .map(({ device, at, type, options }) => `${device} ${at} ${type} ${options} 0 0\n`)
          .join('');
      case 'status':
        return statusOf(process, this.container);
      default:
        return undefined;
    }
  }
}

const commandOf = ({ args, program }: Process): string =>
  (args[0] ?? program.name).replace(/^.*\//, '').slice(0, 15);

function statusOf(process: Process, { config }: Container): string {
  const { visiblePid, parent, identity } = process;
  const { uid, gid, groups } = identity;
  const four = (id: number) => [id, id, id, id].join('\t');
  const parentPid =
    process.isInit || parent?.container !== process.container ? 0 : parent?.visiblePid;
  return (
    `Name:\t${commandOf(process)}\nUmask:\t0022\nState:\tS (sleeping)\nTgid:\t${visiblePid}\n` +
    `Ngid:\t0\nPid:\t${visiblePid}\nPPid:\t${parentPid ?? 0}\nTracerPid:\t0\n` +
    `Uid:\t${four(uid)}\nGid:\t${four(gid)}\nFDSize:\t64\nGroups:\t${groups.join(' ')} \n` +
    `Threads:\t1\n${capabilityLines(config.security ?? {}, uid === 0)}`
  );
}
