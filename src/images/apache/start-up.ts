/** The start of an Apache server: its sockets, its PID file and its change of user. */
import { bindTcp } from '../../host/net/bind.ts';
import { errnoMessage, errnoNumber } from '../../host/files/errno.ts';
import { type Daemon, isCapable, parentOf, type Process } from '../../host/index.ts';
import { reportNotSimulated } from '../../host/notes/not-simulated.ts';
import { creationError, findAccount, StartError } from '../entry-point.ts';
import { httpConnection, type HttpHandler } from '../http-server.ts';
import { apacheTime, localClock } from '../log-times.ts';
import type { ApacheConfiguration } from './configuration.ts';
import { apacheDirectives } from './settings.ts';

export const describeError = (error: string): string =>
  `(${errnoNumber(error)})${errnoMessage(error)}`;

const cannotOpenLogs = 'AH00015: Unable to open logs';

/** Opens a log and returns a function that writes to it. Returns the error if it cannot. */
export function openLog(process: Process, path: string): ((text: string) => void) | string {
  if (/^\/(dev\/stdout|proc\/self\/fd\/1)$/.test(path)) return (text) => process.print(text);
  if (/^\/(dev\/stderr|proc\/self\/fd\/2)$/.test(path)) return (text) => process.printError(text);
  if (path === '/dev/null') return () => undefined;
  return process.files.append(path, '') ?? ((text) => void process.files.append(path, text));
}

/** Logs a line to the error log. `source` is the module and the level, such as `core:error`. */
export type ErrorLog = (source: string, text: string) => void;

/**
 * Starts to serve. Throws a `StartError` where Apache exits.
 * @param version `2.4.63 (Unix)`.
 */
export function startApache(
  process: Process,
  configuration: ApacheConfiguration,
  version: string,
  createHandler: (log: ErrorLog) => HttpHandler,
): Daemon {
  const { name } = process.program;
  const { endpoints } = configuration;
  reportNotSimulated(process, apacheDirectives, configuration.settings);
  const unnamed =
    configuration.value('servername') === undefined
      ? `AH00558: ${name}: Could not reliably determine the server's fully qualified domain name, ` +
        `using ${process.net.ip ?? '127.0.0.1'}. Set the 'ServerName' directive globally to suppress this message\n`
      : '';
  process.printError(unnamed);
  const noSockets = `no listening sockets available, shutting down\n${cannotOpenLogs}`;
  if (endpoints.length === 0) throw new StartError(noSockets);
  for (const { ip, port } of endpoints) {
    const listener = bindTcp(process, { ip, port }, () => httpConnection(handler));
    if (typeof listener === 'string') {
      throw new StartError(
        `${describeError(listener)}: AH00072: make_sock: could not bind to address ${ip}:${port}\n${noSockets}`,
      );
    }
  }
  const log = openErrorLog(process, configuration);
  const handler = createHandler(log);
  process.printError(unnamed);
  const pidFile = configuration.path(configuration.value('pidfile') ?? 'logs/httpd.pid');
  const error = creationError(process, parentOf(pidFile)) ?? process.files.write(pidFile, '1\n');
  if (error !== undefined) {
    log('core:error', `${describeError(error)}: AH00099: could not create ${pidFile}`);
    log('core:error', `AH00100: ${name}: could not log pid to file ${pidFile}`);
    throw new StartError('');
  }
  const isEvent = configuration.hasModule('mpm_event_module');
  const mpm = `mpm_${isEvent ? 'event' : 'prefork'}:notice`;
  log(
    mpm,
    `${isEvent ? 'AH00489' : 'AH00163'}: Apache/${version} configured -- resuming normal operations`,
  );
  log('core:notice', `AH00094: Command line: '${name} -D FOREGROUND'`);
  // Workers that cannot change their user keep running as root.
  if (process.identity.uid === 0 && !isCapable(process.identity, 'SETGID')) {
    const gid = findAccount(process, configuration.value('group') ?? '')?.gid ?? 33;
    log(
      'unixd:alert',
      `${describeError('EPERM')}: AH02156: setgid: unable to set group id to Group ${gid}`,
    );
  }
  return {
    signal: (signal) => {
      if (!['SIGTERM', 'SIGINT', 'SIGQUIT'].includes(signal)) return false;
      log(mpm, `${isEvent ? 'AH00491' : 'AH00169'}: caught SIGTERM, shutting down`);
      process.end(0);
      return true;
    },
  };
}

function openErrorLog(process: Process, configuration: ApacheConfiguration): ErrorLog {
  const path = configuration.path(configuration.value('errorlog') ?? 'logs/error_log');
  const write = openLog(process, path);
  if (typeof write === 'string') {
    throw new StartError(
      write === 'ENOENT'
        ? `${describeError(write)}: AH02291: Cannot access directory '${parentOf(path)}/' for main error log\n` +
            'AH00014: Configuration check failed'
        : `${describeError(write)}: AH00091: ${process.program.name}: could not open error log file ${path}.\n${cannotOpenLogs}`,
    );
  }
  return (source, text) =>
    write(`[${apacheTime(localClock(process))}] [${source}] [pid 1:tid 1] ${text}\n`);
}
