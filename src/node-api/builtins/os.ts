/** The module `os`. As on Linux, a container sees its node's CPUs and memory. */
import { callHost } from '../engine.ts';
import { missingFunctions, nodeError } from '../errors.ts';
import { exists, readText } from '../fs/system-calls.ts';

interface MachineFacts {
  readonly cpus: number;
  readonly memoryBytes: number;
  readonly uptimeMs: number;
  readonly ip?: string;
}

const machine = (): MachineFacts => callHost('describeMachine');
const readIfPresent = (path: string): string => (exists(path) ? readText(path) : '');
const findIn = (path: string, pattern: RegExp): string =>
  pattern.exec(readIfPresent(path))?.[1] ?? '';

function userInfo(): { homedir: string | undefined } & Record<string, unknown> {
  const uid = process.getuid?.();
  const accounts = readIfPresent('/etc/passwd')
    .split('\n')
    .map((line) => line.split(':'));
  const [username, , , gid, , homedir, shell] =
    accounts.find(([, , id]) => Number(id) === uid) ?? [];
  if (username !== undefined) return { uid, gid: Number(gid), username, homedir, shell };
  throw nodeError(
    'ERR_SYSTEM_ERROR',
    'A system error occurred: uv_os_get_passwd returned ENOENT (no such file or directory)',
  );
}

function networkInterfaces(): object {
  const { ip } = machine();
  const describe = (address: string, internal: boolean): object[] => [
    { address, family: 'IPv4', internal },
  ];
  return { lo: describe('127.0.0.1', true), ...(ip && { eth0: describe(ip, false) }) };
}

function availableParallelism(): number {
  const [quota, period] = readIfPresent('/sys/fs/cgroup/cpu.max').split(' ');
  const limit = Number(quota) / Number(period) || Infinity;
  return Math.max(1, Math.min(machine().cpus, Math.floor(limit)));
}

export const os = {
  ...missingFunctions('os.', 'getPriority setPriority'),
  EOL: '\n',
  devNull: '/dev/null',
  constants: {
    signals: {
      SIGHUP: 1,
      SIGINT: 2,
      SIGQUIT: 3,
      SIGKILL: 9,
      SIGUSR1: 10,
      SIGPIPE: 13,
      SIGTERM: 15,
    },
  },
  arch: (): string => 'x64',
  machine: (): string => 'x86_64',
  endianness: (): string => 'LE',
  platform: (): string => 'linux',
  type: (): string => 'Linux',
  release: (): string => findIn('/proc/version', /version (\S+)/),
  version: (): string => findIn('/proc/version', /(#.*)/),
  hostname: (): string => callHost('hostname'),
  homedir: (): string | undefined => process.env['HOME'] ?? userInfo().homedir,
  tmpdir: (): string => process.env['TMPDIR'] || '/tmp',
  uptime: (): number => Math.round(machine().uptimeMs / 10) / 100,
  totalmem: (): number => machine().memoryBytes,
  freemem: (): number => 1024 * Number(findIn('/proc/meminfo', /MemAvailable: *(\d+)/)),
  loadavg: (): number[] => readIfPresent('/proc/loadavg').split(' ', 3).map(Number),
  cpus: (): object[] =>
    Array.from({ length: machine().cpus }, () => ({
      model: findIn('/proc/cpuinfo', /model name\s*: (.*)/),
      speed: Math.round(Number(findIn('/proc/cpuinfo', /cpu MHz\s*: (.*)/))),
    })),
  availableParallelism,
  networkInterfaces,
  userInfo,
};
