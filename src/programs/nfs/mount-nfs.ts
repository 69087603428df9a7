/** `mount.nfs`, the helper that `mount` runs for NFS, with the messages of nfs-utils 2.6. */
import { type Process, normalizePath, select, sleep } from '../../host/index.ts';
import { resolve } from '../../host/net/resolver.ts';
import { optionValue } from '../../host/nfs/exports.ts';
import { NfsMountTable, nfsMountsOf } from '../../host/nfs/mount-table.ts';
import { nfsPort } from '../../host/nfs/protocol.ts';
import { realPath } from '../../host/nfs/server.ts';
import type { MountOutcome, NfsSession } from '../../host/nfs/session.ts';
import { mountSettings } from '../../host/nfs/settings.ts';
import { reportNotSimulated, showNote } from '../../host/notes/not-simulated.ts';
import { claimRoot } from '../../host/permissions/privileges.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { settingType } from '../../lib/settings.ts';
import { command, failWith } from '../../shell/command.ts';
import { settingsOf } from './option-lists.ts';
import { askMountd, type RpcFailure } from './queries.ts';

/** The exit code of a failed mount. */
const mountFailure = 32;
const defaultRetryMinutes = 2;
const maxPauseMs = 10_000;

interface Attempt {
  readonly process: Process;
  readonly host: string;
  readonly ip: string;
  readonly path: string;
  readonly options: readonly string[];
}

type Failure = Exclude<MountOutcome, 'mounted'> | RpcFailure;

const numberOf = (options: readonly string[], name: string, byDefault: number): number =>
  Number(optionValue(options, name) ?? byDefault);

/** Returns the last of these options, or else the first. */
const chosen = (options: readonly string[], ...choices: readonly [string, ...string[]]): string =>
  options.findLast((option) => choices.includes(option)) ?? choices[0];

const isValidOption = ([name, value]: readonly [string, string]): boolean => {
  const type = settingType(mountSettings, name);
  return type === 'int'
    ? /^\d{1,9}$/.test(value)
    : type === 'text' || (type === 'bool' && value === 'true');
};

function* connect(attempt: Attempt, version: 3 | 4): Coroutine<NfsSession | Failure> {
  const { process, host, ip, path, options } = attempt;
  const mountd = version === 3 ? yield* askMountd(process, ip) : undefined;
  if (typeof mountd === 'string') return mountd;
  const waitMs = 100 * numberOf(options, 'timeo', 600) * (numberOf(options, 'retrans', 2) + 1);
  const session = NfsMountTable.of(process.machine).open(
    {
      host,
      server: { ip, port: numberOf(options, 'port', 0) || nfsPort },
      softTimeoutMs: chosen(options, 'hard', 'soft', 'softerr') === 'hard' ? undefined : waitMs,
    },
    {
      type: 'nfs-mount',
      path: normalizePath(path),
      version,
      isFromReservedPort: chosen(options, 'resvport', 'noresvport') === 'resvport',
    },
  );
  let outcome: MountOutcome = 'timeout';
  try {
    outcome = ((yield* select([session.outcome], 180_000))?.value as MountOutcome) ?? outcome;
    return outcome === 'mounted' ? session : outcome;
  } finally {
    if (outcome !== 'mounted') session.close();
  }
}

/** Without a version, a path that NFSv4 refuses is tried with NFSv3, whose "access denied" counts. */
function* negotiate(
  attempt: Attempt,
  version: string | undefined,
): Coroutine<NfsSession | Failure> {
  const first = yield* connect(attempt, version === '3' ? 3 : 4);
  if (version !== undefined || (first !== 'ENOENT' && first !== 'beside' && first !== 'EACCES'))
    return first;
  const second = yield* connect(attempt, 3);
  return typeof second !== 'string' || second === 'EACCES' ? second : first;
}

const temporaryErrors: Partial<Record<Failure, string>> = {
  refused: 'Connection refused',
  closed: 'Connection refused',
  reset: 'Connection refused',
  timeout: 'Connection timed out',
  unreachable: 'No route to host',
};

/** Repeats an attempt for as long as the option `retry` says, unless the server refuses the path. */
function* retry(attempt: Attempt, version: string | undefined): Coroutine<NfsSession | Failure> {
  const { process, host, options } = attempt;
  const { site, machine } = process;
  const deadline = site.now + 60_000 * numberOf(options, 'retry', defaultRetryMinutes);
  for (let pauseMs = 1_000; ; pauseMs = Math.min(2 * pauseMs, maxPauseMs)) {
    const result = yield* negotiate(attempt, version);
    const error = typeof result === 'string' ? temporaryErrors[result] : undefined;
    if (error === undefined || site.now >= deadline) return result;
    if (pauseMs === 4_000)
      showNote(process, 'nfsMountRetries', { machine: machine.name, server: host, error });
    yield* sleep(pauseMs);
  }
}

const unsupported = (at: string): string =>
  `requested NFS version or transport protocol is not supported for ${at}`;

function messageOf(failure: Failure, device: string, at: string): string {
  switch (failure) {
    case 'EACCES':
      return `access denied by server while mounting ${device}`;
    case 'ENOENT':
    case 'above':
    case 'beside':
      return `mounting ${device} failed, reason given by server: No such file or directory`;
    case 'ENOTDIR':
      return `mount spec ${device} or point ${at} is not a directory`;
    case 'unregistered':
      return unsupported(at);
    default:
      return `${temporaryErrors[failure]} for ${device} on ${at}`;
  }
}

/** Returns the options as the kernel lists them. */
function listedOptions({ process, ip, options }: Attempt, version: string): string {
  const number = (name: string, byDefault: number): string =>
    `${name}=${numberOf(options, name, byDefault)}`;
  const isV3 = version === '3';
  return [
    chosen(options, 'relatime', 'noatime'),
    `vers=${version}`,
    number('rsize', 524_288),
    number('wsize', 524_288),
    'namlen=255',
    chosen(options, 'hard', 'soft', 'softerr'),
    'proto=tcp',
    number('timeo', 600),
    number('retrans', 2),
    'sec=sys',
    isV3 ? `mountaddr=${ip},mountvers=3` : `clientaddr=${process.net.ip}`,
    'local_lock=none',
    `addr=${ip}`,
  ].join(',');
}

function* mount(
  process: Process,
  device: string,
  at: string,
  options: readonly string[],
): Coroutine<string | undefined> {
  const { machine } = process;
  const type = machine.files.stat(at)?.type;
  if (type !== 'directory')
    return `mount point ${at} ${type ? 'is not a directory' : 'does not exist'}`;
  const [, host, path] = /^([^:]+):(.*)$/s.exec(device) ?? [];
  if (host === undefined || path === undefined) return "remote share not in 'host:dir' format";
  const given = settingsOf(options);
  const version = optionValue(options, 'nfsvers') ?? optionValue(options, 'vers');
  if (version === '2') return unsupported(at);
  if (!given.every(isValidOption) || !/^(3|4(\.[012])?)$/.test(version ?? '4'))
    return `an incorrect mount option was specified for ${at}`;
  reportNotSimulated(process, mountSettings, given);
  const ip = yield* resolve(process, host);
  if (ip === undefined) return `Failed to resolve server ${host}: Name or service not known`;
  const attempt = { process, host, ip, path, options };
  const session = yield* retry(attempt, version);
  if (session === 'above') showNote(process, 'nfsPseudoRoot');
  if (typeof session === 'string') return messageOf(session, device, at);
  if (machine.files.isMountPoint(at)) {
    session.close();
    const isSame = nfsMountsOf(machine).some((one) => one.at === at && one.device === device);
    return isSame ? undefined : `${at} is busy or already mounted or sharecache fail`;
  }
  const isV3 = session.target.request.version === 3;
  const minor = version?.split('.')[1] ?? optionValue(options, 'minorversion') ?? '2';
  NfsMountTable.of(machine).add({
    device,
    at,
    type: isV3 ? 'nfs' : 'nfs4',
    options: listedOptions(attempt, isV3 ? '3' : `4.${minor}`),
    isReadOnly: chosen(options, 'rw', 'ro') === 'ro',
    session,
  });
  return undefined;
}

export const mountNfs = command(
  'mount.nfs',
  { simulated: 'o= r', noEffect: 'n s w', noted: 'v' },
  function* (process, { operands: [device, point], has, values }) {
    if (device === undefined || point === undefined)
      return failWith(process, 'no mount point provided');
    if (!claimRoot(process, 'SYS_ADMIN'))
      return failWith(process, 'failed to apply fstab options\n');
    const options = [
      ...values('o').flatMap((list) => list.split(',')),
      ...(has('r') ? ['ro'] : []),
    ];
    if (process.args[0]?.endsWith('nfs4') && !options.some((option) => /^(nfs)?vers=/.test(option)))
      options.push('vers=4');
    const at = realPath(process.files, normalizePath(point, process.cwd));
    const error = yield* mount(process, device, at, options.filter(Boolean));
    return error === undefined ? 0 : failWith(process, error, mountFailure);
  },
);
