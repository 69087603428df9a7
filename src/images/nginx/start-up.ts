/**
 * The privileged steps of nginx's master before it serves. Each returns an error message if it
 * fails.
 */
import { hasCorrection } from '../../lib/corrections.ts';
import { memoize } from '../../lib/memoize.ts';
import { isCapable, parentOf, type Process } from '../../host/index.ts';
import { slashTime, localClock } from '../log-times.ts';
import { type NginxConfig, directiveArgs, findDirectives } from './configuration.ts';
import { logsIn, writeLog } from './log-files.ts';
import type { Identity } from '../../host/permissions/identity.ts';

const errnoTexts: Readonly<Record<string, string>> = {
  EPERM: '1: Operation not permitted',
  ENOENT: '2: No such file or directory',
  EACCES: '13: Permission denied',
  EISDIR: '21: Is a directory',
  EROFS: '30: Read-only file system',
};

/** The UID of the image's `nginx` user, which the workers run as. */
const workerId = 101;

const failed = (call: string, error: string | undefined): string | undefined =>
  errnoTexts[error ?? ''] && `${call} failed (${errnoTexts[error ?? '']})`;

/** Prints an error to stderr in both log and console format, because the log is not open yet. */
export function logStartupError(process: Process, level: string, text: string): void {
  const clock = localClock(process);
  const pid = process.visiblePid;
  process.printError(
    `${slashTime(clock)} [${level}] ${pid}#${pid}: ${text}\nnginx: [${level}] ${text}\n`,
  );
}

/** Whether the workers run as a different user from the master. */
const changesUser = ({ identity }: Process, { main }: NginxConfig): boolean =>
  identity.uid === 0 && directiveArgs({ directives: main }, 'user')?.[0] !== 'root';

/** Returns the identity with which the workers read files. */
export function workerIdentityOf(process: Process, configuration: NginxConfig): Identity {
  if (!changesUser(process, configuration)) return process.identity;
  const [user = 'nginx'] = directiveArgs({ directives: configuration.main }, 'user') ?? [];
  return accountsIn(process.files.read('/etc/passwd') ?? '')(user);
}

const accountsIn = memoize(
  (passwd) =>
    memoize((user): Identity => {
      const account = passwd.split('\n').find((line) => line.startsWith(`${user}:`));
      const [uid = workerId, gid = workerId] = account?.split(':').slice(2, 4).map(Number) ?? [];
      return { uid, gid, groups: [gid] };
    }),
  8,
);

/** Creates the temporary and cache directories and makes the workers their owner. */
export function makePaths(process: Process, configuration: NginxConfig): string | undefined {
  const { identity, files } = process;
  const user = configuration.main.find(({ name }) => name === 'user');
  if (identity.uid !== 0 && user !== undefined) {
    logStartupError(
      process,
      'warn',
      'the "user" directive makes sense only if the master process runs with super-user ' +
        `privileges, ignored${user.location}`,
    );
  }
  // The distributions build nginx with another directory than the official image.
  const parent = process.program.release === undefined ? '/var/cache/nginx' : '/var/lib/nginx';
  for (const kind of ['client', 'proxy', 'fastcgi', 'uwsgi', 'scgi']) {
    const name = kind === 'client' ? 'client_body_temp_path' : `${kind}_temp_path`;
    const path = directiveArgs(configuration.http, name)?.[0] ?? `${parent}/${kind}_temp`;
    const problem = failed(`mkdir() "${path}"`, files.makeDirectory(path));
    if (problem !== undefined) return problem;
    if (changesUser(process, configuration) && !isCapable(identity, 'CHOWN'))
      return failed(`chown("${path}", ${workerId})`, 'EPERM');
  }
  if (!hasCorrection(process.machine, 'nginxProxyCache')) return undefined;
  for (const { args } of findDirectives(configuration.http, 'proxy_cache_path')) {
    const problem = failed(`mkdir() "${args[0]}"`, files.makeDirectory(args[0] ?? ''));
    if (problem !== undefined) return problem;
  }
  return undefined;
}

/** Creates the log files. */
export function openLogs(process: Process, { main }: NginxConfig): string | undefined {
  for (const path of logsIn(main)) {
    const problem = failed(`open() "${path}"`, writeLog(process, path, ''));
    if (problem !== undefined) return problem;
  }
  return undefined;
}

/** Writes the PID file, which `nginx -s` reads. */
export function writePid({ files }: Process, { main }: NginxConfig): string | undefined {
  const path = directiveArgs({ directives: main }, 'pid')?.[0] ?? '/run/nginx.pid';
  return failed(
    `open() "${path}"`,
    files.makeDirectory(parentOf(path)) ?? files.write(path, '1\n'),
  );
}

/** Checks that the workers can switch to their user, which each does first. */
export function changeUser(process: Process, configuration: NginxConfig): string | undefined {
  if (!changesUser(process, configuration)) return undefined;
  const missing = ['SETGID', 'SETUID'].find((name) => !isCapable(process.identity, name));
  return missing && failed(`${missing.toLowerCase()}(${workerId})`, 'EPERM');
}
