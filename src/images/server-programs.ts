/** The start of a small server whose program is also its image's entry point. */
import { bindTcp, listenAddress } from '../host/net/bind.ts';
import { errnoMessage } from '../host/files/errno.ts';
import type { ConnectionHandler, Process, Program } from '../host/index.ts';
import { otherCommand, reportStartError } from './entry-point.ts';

/** Creates a server's program, which is also its image's entry point. */
export function serverPrograms(
  path: string,
  start: (process: Process, words: string[]) => void,
): Record<string, Program> {
  const name = path.slice(path.lastIndexOf('/') + 1);
  const program: Program = {
    name,
    onSigterm: { exitCode: 0 },
    earlierOnSigterm: 'default',
    becomes: otherCommand(name),
    start: (process) => {
      try {
        start(process, process.args.slice(process.args[1] === name ? 2 : 1));
      } catch (problem) {
        process.end(reportStartError(process, problem));
      }
      return {};
    },
  };
  return { [path]: program, '/usr/local/bin/docker-entrypoint.sh': program };
}

/** Listens on a comma-separated list of hosts. Returns libc's message for the first error. */
export function listenOnHosts(
  process: Process,
  hosts: string,
  port: number,
  handler: ConnectionHandler | (() => ConnectionHandler),
): string | undefined {
  const accept = typeof handler === 'function' ? handler : () => handler;
  for (const ip of new Set(hosts.split(',').map((host) => listenAddress(process, host)))) {
    const listener = ip === undefined ? 'EADDRNOTAVAIL' : bindTcp(process, { ip, port }, accept);
    if (typeof listener === 'string') return errnoMessage(listener);
  }
  return undefined;
}
