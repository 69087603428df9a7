/**
 * nginx's log files. The image links them to the standard streams. A volume at /var/log/nginx hides
 * the links, and the logs are then files that a sidecar can follow.
 */
import type { Process } from '../../host/index.ts';
import { type NginxConfig, type ConfigScope, directiveArgs } from './configuration.ts';
import { cachedByDirectives } from './syntax.ts';

export const defaultAccessLog = '/var/log/nginx/access.log';
const defaultErrorLog = '/var/log/nginx/error.log';

/** The image's links from the log files to the standard streams. */
export const logLinks = { [defaultAccessLog]: '/dev/stdout', [defaultErrorLog]: '/dev/stderr' };

/** Appends to a log. Returns the error code if it cannot be opened. */
export function writeLog(process: Process, path: string, text: string): string | undefined {
  // A target that is not an absolute path is a built-in name or a remote server.
  const at = path.startsWith('/') ? process.files.follow(path) : path;
  if (/^(stderr|\/dev\/stderr|\/proc\/\w+\/fd\/2|logs\/error.log)$/.test(at))
    process.printError(text);
  else if (/^(\/dev\/stdout|\/proc\/\w+\/fd\/1|logs\/access.log)$/.test(at)) process.print(text);
  else if (at.startsWith('/') && at !== '/dev/null') return process.files.append(at, text);
  return undefined;
}

/** Returns the error log of the innermost block that sets one, or else the main one. */
export const errorLogOf = ({ main }: Pick<NginxConfig, 'main'>, scope?: ConfigScope): string =>
  (directiveArgs(scope, 'error_log') ?? directiveArgs({ directives: main }, 'error_log'))?.[0] ??
  defaultErrorLog;

/** Returns the paths of all logs that the directives name, at any depth. */
export const logsIn = cachedByDirectives((directives): readonly string[] =>
  directives.flatMap(({ name, args: [path = ''], block = [] }) =>
    /^(access|error)_log$/.test(name) && !path.includes('$') ? [path] : logsIn(block),
  ),
);
