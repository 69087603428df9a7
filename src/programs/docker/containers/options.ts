/** Turns the options of `run` and `create` into a spec. Follows docker/cli's container/opts.go. */
import { anyAddress } from '../../../host/net/bind.ts';
import { normalizePath, type Signal } from '../../../host/index.ts';
import { isIp } from '../../../host/net/address.ts';
import { isUnsimulatedSignal, parseSignal } from '../../../host/processes/program.ts';
import { invalidFlagValue } from '../../../lib/flags/pflag.ts';
import { clientError, type CommandContext, type FlagDefinitions } from '../command.ts';
import { EngineError, NotSimulatedError } from '../engine/errors.ts';
import type { ContainerSpec, PortBinding, RestartPolicy } from '../engine/spec.ts';
import { labelsOf, splitPair } from '../filters.ts';
import { FlagError } from '../flags.ts';
import { mountsOf } from './mount-options.ts';
import { envFileLines } from '../../../lib/formats/env-file.ts';

/** The flags that `exec` has too. */
export const processFlags: FlagDefinitions = {
  'e,env=list': 'Set environment variables',
  'env-file=list': 'A file with one NAME=value variable on each line',
  'i,interactive': 'Send your input to the container',
  't,tty': 'Allocate a pseudo-TTY',
  'u,user=string': 'The user to run as: USER or USER:GROUP, by name or number',
  'w,workdir=string': 'The directory in which the command starts',
};

export const containerFlags: FlagDefinitions = {
  ...processFlags,
  'add-host=list': "A line for the container's /etc/hosts, as NAME:IP",
  'cap-add=list': 'Add Linux capabilities',
  'cap-drop=list': 'Drop Linux capabilities',
  'cpus=decimal': 'Number of CPUs',
  'entrypoint=string': "The program to run instead of the image's ENTRYPOINT",
  'expose=list': 'Declare ports without publishing them',
  'h,hostname=string': 'Container host name',
  'l,label=list': 'A label for the container, as KEY=value',
  'm,memory=bytes': 'Memory limit',
  'mount=mount': 'Storage to mount, as type=TYPE,source=FROM,target=PATH',
  'name=string': "The container's name (default: a random one)",
  'network=network': 'Put a container on a network',
  'network-alias=list': 'Another DNS name for the container on that network',
  'platform=string': 'Set platform (only linux/amd64)',
  privileged: 'Give the container full access to the host',
  'p,publish=list': 'Forward a port of the host, as HOST_PORT:CONTAINER_PORT',
  'P,publish-all': 'Forward a free port of the host to each declared port',
  'pull=string': 'When to pull the image: always, missing or never (default "missing")',
  'q,quiet': 'Show no progress while pulling',
  'read-only': 'Allow writing only in mounted storage',
  'restart=string': 'When to restart it: no, on-failure, always or unless-stopped (default "no")',
  rm: 'Delete the container once it ends, with its unnamed volumes',
  'stop-signal=string': 'The signal that asks it to stop',
  'stop-timeout=int': 'How many seconds it gets to stop before SIGKILL',
  'tmpfs=list': 'A directory whose files stay in memory',
  'v,volume=list': 'Mount a volume or a path of the host, as SOURCE:PATH',
};

export const otherContainerFlags = `annotation a,attach blkio-weight blkio-weight-device cgroup-parent
  cgroupns cidfile cpu-count cpu-percent cpu-period cpu-quota cpu-rt-period cpu-rt-runtime
  c,cpu-shares cpuset-cpus cpuset-mems detach-keys device device-cgroup-rule device-read-bps
  device-read-iops device-write-bps device-write-iops disable-content-trust dns dns-option dns-search
  domainname gpus group-add health-cmd health-interval health-retries health-start-interval
  health-start-period health-timeout init io-maxbandwidth io-maxiops ip ip6 ipc isolation
  kernel-memory label-file link link-local-ip log-driver log-opt mac-address memory-reservation
  memory-swap memory-swappiness no-healthcheck oom-kill-disable oom-score-adj pid pids-limit runtime
  security-opt shm-size sig-proxy storage-opt sysctl ulimit use-api-socket userns uts volume-driver
  volumes-from pod secret systemd uidmap gidmap env-host authfile creds`;

/** Returns the variables of `--env-file` and `--env`. A bare name takes the client's value. */
export function environmentOf({ process, flags, flavor }: CommandContext): Record<string, string> {
  const ofFiles = flags.values('env-file').flatMap((path) => {
    const text = process.files.read(normalizePath(path, process.cwd));
    const fail = (problem: string) => clientError(flavor, `invalid env file (${path}): ${problem}`);
    if (text === undefined) throw clientError(flavor, `open ${path}: no such file or directory`);
    const lines = envFileLines(text, ({ number, bytes }) =>
      fail(`invalid utf8 bytes at line ${number}: ${bytes}`),
    );
    if (text.includes('\0')) throw fail('it contains NUL bytes. Save the file as UTF-8.');
    return lines.map((line) => {
      const [name] = splitPair(line);
      if (name === '') throw fail(`no variable name on line '${line}'`);
      if (/\s/.test(name)) throw fail(`variable '${name}' contains whitespaces`);
      return line;
    });
  });
  const pairs = [...ofFiles, ...flags.values('env')].flatMap((text) => {
    const [name, value = Object.hasOwn(process.env, name) ? process.env[name] : undefined] =
      splitPair(text);
    if (name !== '') return value === undefined ? [] : [[name, value] as const];
    throw new FlagError(
      invalidFlagValue('-e, --env', text, `invalid environment variable: ${text}`),
    );
  });
  return Object.fromEntries(pairs);
}

/** Parses a signal's name or number. */
export function signalOf(text: string): Signal {
  const word = text.toUpperCase();
  const signal = parseSignal(word);
  if (signal !== undefined) return signal;
  if (isUnsimulatedSignal(word)) throw new NotSimulatedError(`the signal ${text}`);
  throw new EngineError(`invalid signal: ${text}`);
}

const bindingSyntax =
  /^(?:(?:(?<ip>[^/]*):)?(?<host>[^:/]*):)?(?<port>[^:/]*)(?:\/(?<proto>[^/]*))?/;

/** Parses `80` or `80-90`. An invalid range has size 0. */
function portRangeOf(text: string): { first: number; size: number } {
  const [, from, to = from] = /^(\d{1,5})(?:-(\d{1,5}))?$/.exec(text) ?? [];
  const [first, last] = [Number(from), Number(to)];
  return { first, size: first <= last && last <= 65535 ? last - first + 1 : 0 };
}

/** Parses `[[IP:]HOST_PORT:]PORT[/PROTOCOL]`. */
export function bindingsOf({ flavor }: CommandContext, text: string): PortBinding[] {
  const { ip, host = '', port = '', proto = 'tcp' } = bindingSyntax.exec(text)?.groups ?? {};
  const hostIp = ip || anyAddress;
  const protocol = proto.toLowerCase();
  const inside = portRangeOf(port);
  const outside = host === '' ? inside : portRangeOf(host);
  const problems: readonly [applies: boolean, kind: 'invalid' | 'unsimulated', text: string][] = [
    [text.startsWith('['), 'unsimulated', 'IPv6'],
    [!isIp(hostIp), 'invalid', `invalid IP address: ${ip}`],
    [port === '', 'invalid', `no port specified: ${text}<empty>`],
    // Each published port is a process.
    [Math.max(inside.size, outside.size) > 100, 'unsimulated', 'a range of more than 100 ports'],
    [inside.size === 0, 'invalid', `invalid containerPort: ${port}`],
    [outside.size === 0, 'invalid', `invalid hostPort: ${host}`],
    [protocol === 'sctp', 'unsimulated', 'SCTP'],
    [protocol !== 'tcp' && protocol !== 'udp', 'invalid', `invalid proto: ${proto}`],
    [inside.size === 1 && outside.size > 1, 'unsimulated', 'a range of host ports for one port'],
    [
      inside.size !== outside.size,
      'invalid',
      `invalid ranges specified for container and host Ports: ${port} and ${host}`,
    ],
  ];
  const [, kind, problem] = problems.find(([applies]) => applies) ?? [];
  if (problem)
    throw kind === 'invalid' ? clientError(flavor, problem) : new NotSimulatedError(problem);
  return Array.from({ length: inside.size }, (_, i) => ({
    hostIp,
    hostPort: host === '' ? 0 : outside.first + i,
    containerPort: inside.first + i,
    protocol: protocol as PortBinding['protocol'],
  }));
}

function restartPolicyOf({ flags, flavor }: CommandContext): RestartPolicy {
  const text = flags.value('restart') || 'no';
  const [name, count = '0'] = text.split(':');
  if (!/^\d+$/.test(count))
    throw clientError(
      flavor,
      'invalid restart policy format: maximum retry count must be an integer',
    );
  if (name !== 'no' && name !== 'always' && name !== 'unless-stopped' && name !== 'on-failure') {
    throw new EngineError(
      `invalid restart policy: unknown policy '${name}'; use one of 'no', 'always', 'on-failure', or 'unless-stopped'`,
      `running container create option: "${name}" is not a valid restart policy: invalid argument`,
    );
  }
  if (name !== 'on-failure' && Number(count) > 0)
    throw new EngineError(
      "invalid restart policy: maximum retry count can only be used with 'on-failure'",
    );
  if (name === 'no' || !flags.has('rm')) return { name, maxRetries: Number(count) };
  throw clientError(
    flavor,
    'conflicting options: cannot specify both --restart and --rm',
    'the --rm option conflicts with --restart, when the restartPolicy is not "" and "no"',
  );
}

function limitsOf({
  flags,
  engine,
}: CommandContext): Pick<ContainerSpec, 'memoryBytes' | 'cpuMillis'> {
  const [memory = '0', cpus = '0'] = [flags.value('memory'), flags.value('cpus')];
  const [, count, unit = ''] = /^(\d+(?:\.\d+)?) ?(?:([kmgt])(?:i?b)?|b)?$/i.exec(memory) ?? [];
  if (count === undefined) {
    const suffix = /^[\d.]+ ?(.+)$/.exec(memory)?.[1];
    const problem =
      suffix === undefined
        ? `invalid size: '${memory}'`
        : `invalid suffix: '${suffix.toLowerCase()}'`;
    throw new FlagError(invalidFlagValue('-m, --memory', memory, problem));
  }
  if (!/^(\d+\.?\d*|\.\d+)$/.test(cpus))
    throw new FlagError(
      invalidFlagValue('--cpus', cpus, `failed to parse ${cpus} as a rational number`),
    );
  const bytes = Math.floor(Number(count) * 1024 ** ' kmgt'.indexOf(unit.toLowerCase()));
  if (bytes > 0 && bytes < 6 * 2 ** 20)
    throw new EngineError('Minimum memory limit allowed is 6MB');
  const available = engine.machine.description.cpus;
  if (Number(cpus) > available) {
    throw new EngineError(
      `range of CPUs is from 0.01 to ${available}.00, as there are only ${available} CPUs available`,
    );
  }
  return {
    memoryBytes: bytes || undefined,
    cpuMillis: Math.round(Number(cpus) * 1000) || undefined,
  };
}

function extraHostOf(text: string): readonly [string, string] {
  const [, name, ip = ''] = /^([^:=]+)[:=](.*)$/.exec(text) ?? [];
  if (name !== undefined && (isIp(ip) || ip === 'host-gateway')) return [name, ip];
  const problem =
    name === undefined
      ? `bad format for add-host: "${text}"`
      : `invalid IP address in add-host: "${ip}"`;
  throw new FlagError(invalidFlagValue('--add-host', text, problem));
}

function networkOptions(
  context: CommandContext,
): Pick<ContainerSpec, 'network' | 'aliases' | 'ports'> {
  const { flags, engine, flavor, process } = context;
  const [network, second] = flags.values('network');
  if (second !== undefined) throw new NotSimulatedError('a container on several networks');
  if (/[:=]|^(pasta|slirp4netns)$/.test(network ?? ''))
    throw new NotSimulatedError(`the network mode ${network}`);
  const aliases = flags.values('network-alias');
  if (aliases.length > 0 && engine.networks.find(network ?? 'default')?.isPredefined === true)
    throw clientError(
      flavor,
      'network-scoped aliases are only supported for user-defined networks',
    );
  const ports = flags.values('publish').flatMap((text) => bindingsOf(context, text));
  if (network === 'host' && ports.length > 0)
    process.printError('WARNING: Published ports are discarded when using host network mode\n');
  return { network, aliases, ports };
}

/** Returns everything about a new container except its image. */
export function specOf(context: CommandContext): Omit<ContainerSpec, 'imageName'> {
  const { flags, args } = context;
  const [entrypoint, workingDir] = [flags.value('entrypoint'), flags.value('workdir') || undefined];
  const platform = flags.value('platform') ?? 'linux';
  if (!/^(linux|(linux\/)?(amd64|x86_64))$/.test(platform))
    throw new NotSimulatedError(`the platform ${platform}`, 'All machines are linux/amd64.');
  if (workingDir?.startsWith('/') === false) {
    throw new EngineError(
      `the working directory '${workingDir}' is invalid, it needs to be an absolute path`,
    );
  }
  const [signal, timeout] = [flags.value('stop-signal'), flags.value('stop-timeout')];
  return {
    ...networkOptions(context),
    ...limitsOf(context),
    name: flags.value('name')?.replace(/^\//, '') || undefined,
    entrypoint: entrypoint === undefined ? undefined : [entrypoint].filter(Boolean),
    command: args.slice(1),
    env: environmentOf(context),
    workingDir,
    user: flags.value('user') || undefined,
    hostname: flags.value('hostname') || undefined,
    labels: labelsOf(context),
    extraHosts: flags.values('add-host').map(extraHostOf),
    exposedPorts: flags
      .values('expose')
      .flatMap((text) => bindingsOf(context, text))
      .map(({ containerPort, protocol }) => `${containerPort}/${protocol}`),
    publishesAll: flags.has('publish-all'),
    mounts: mountsOf(context),
    restart: restartPolicyOf(context),
    isAutoRemoved: flags.has('rm'),
    isDetached: flags.has('detach'),
    hasTty: flags.has('tty'),
    hasStdin: flags.has('interactive'),
    isStdinOnce: flags.has('interactive') && !flags.has('detach'),
    security: {
      isPrivileged: flags.has('privileged'),
      isRootReadOnly: flags.has('read-only'),
      add: flags.values('cap-add'),
      drop: flags.values('cap-drop'),
    },
    stopSignal: signal === undefined ? undefined : signalOf(signal),
    stopTimeoutMs: timeout === undefined ? undefined : timeoutOf(timeout),
  };
}

/** Converts a timeout in seconds to ms. A negative one never ends; a year stands for that. */
export const timeoutOf = (seconds: string): number =>
  1000 * (Number(seconds) < 0 ? 31_536_000 : Math.min(31_536_000, Number(seconds)));
