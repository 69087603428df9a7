/**
 * Validates etcd's flags at start-up and logs fatal errors. Upstream: server/etcdmain/etcd.go,
 * embed/etcd.go.
 */
import { keyPairProblem } from '../../lib/x509/keys.ts';
import type { Daemon, Process } from '../../host/index.ts';
import { reportNotSimulated } from '../../host/notes/not-simulated.ts';
import { releaseOf } from '../../host/processes/kubernetes-release.ts';
import { settingsAt, settingNote } from '../../lib/kubernetes/release-settings.ts';
import { etcdFlags, parseEtcdFlags, etcdUsage } from './flags.ts';
import { Logger } from './logger.ts';

export type EtcdFlags = ReadonlyMap<string, string>;

const fileFlags = [
  'peer-cert-file',
  'peer-key-file',
  'peer-trusted-ca-file',
  'cert-file',
  'key-file',
  'trusted-ca-file',
];

/** Returns the validated flags or, if they are invalid, a daemon that exits with an error. */
export function startEtcd(process: Process): EtcdFlags | Daemon {
  const declaration = settingsAt(etcdFlags, releaseOf(process));
  const flags = parseEtcdFlags(process.args, declaration);
  if (typeof flags === 'string') {
    process.printError(
      `${flags}\n${etcdUsage}${settingNote(etcdFlags, releaseOf(process), flags)}`,
    );
    return exitWith(process, 2);
  }
  const problem =
    checkTiming(flags) ?? checkFiles(process, flags) ?? checkListenAddresses(process, flags);
  if (problem !== undefined) return exitFatally(process, problem);
  reportNotSimulated(process, declaration, flags);
  return flags;
}

/** Logs a fatal error and returns a daemon that exits with code 1. */
export function exitFatally(process: Process, error: string): Daemon {
  new Logger(process).write('fatal', 'etcdmain/etcd.go:204', 'discovery failed', { error });
  return exitWith(process, 1);
}

export function exitWith(process: Process, code: number): Daemon {
  process.after(0, {});
  return { receive: () => process.end(code) };
}

/** Returns the heartbeat interval and the minimum election timeout, in ms. */
export const timingOf = (flags: EtcdFlags): { heartbeat: number; election: number } => ({
  heartbeat: Number(flags.get('heartbeat-interval') ?? 100),
  election: Number(flags.get('election-timeout') ?? 1_000),
});

function checkTiming(flags: EtcdFlags): string | undefined {
  const { heartbeat, election } = timingOf(flags);
  if (heartbeat === 0) return '--heartbeat-interval must be >0 (set to 0ms)';
  if (election >= 5 * heartbeat) return undefined;
  return `--election-timeout[${election}ms] should be at least as 5 times as --heartbeat-interval[${heartbeat}ms]`;
}

function checkFiles({ files }: Process, flags: EtcdFlags): string | undefined {
  const path = fileFlags
    .map((name) => flags.get(name) ?? '')
    .find((at) => at !== '' && files.read(at) === undefined);
  if (path !== undefined) return `open ${path}: no such file or directory`;
  for (const prefix of ['peer-', '']) {
    const [certificate, key] = [flags.get(`${prefix}cert-file`), flags.get(`${prefix}key-file`)];
    const urls = flags.get(`listen-${prefix || 'client-'}urls`) ?? '';
    if (!urls.includes('https:') || flags.get(`${prefix}auto-tls`) === 'true') continue;
    if (!certificate || !key) return missingPairError(prefix, urls.split(',')[0] ?? '');
    const problem = keyPairProblem(files.read(certificate) ?? '', files.read(key) ?? '');
    if (problem !== undefined) return problem;
  }
  return undefined;
}

const missingPairError = (prefix: string, url: string): string =>
  prefix === ''
    ? `TLS key/cert (--cert-file, --key-file) must be provided for client url ${url} with HTTPS scheme`
    : `cannot listen on TLS for ${url.replace('https://', '')}: KeyFile and CertFile are not presented`;

/** Returns an error if a listen URL is invalid or is not an address of this machine. */
function checkListenAddresses({ net }: Process, flags: EtcdFlags): string | undefined {
  for (const name of ['listen-peer-urls', 'listen-client-urls']) {
    for (const url of (flags.get(name) ?? '').split(',').filter(Boolean)) {
      const [, host = '', port = ''] = /^https?:\/\/([^/:]+):(\d+)$/.exec(url) ?? [];
      if (host === '') return `expected IP in URL for binding (${url})`;
      if (/^(127\.|0\.0\.0\.0|localhost)/.test(host) || host === net.ip) continue;
      return `listen tcp ${host}:${port}: bind: cannot assign requested address`;
    }
  }
  return undefined;
}
