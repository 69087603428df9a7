/** Shared code of the commands that configure a network namespace. */
import { isCapable, type Process, type Program } from '../../../host/index.ts';
import { Namespace } from '../../../host/net/namespace.ts';
import { stackOf } from '../../../host/net/stack.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { claimRoot } from '../../../host/permissions/privileges.ts';

/** An error whose message is printed without the command's name. */
export class NetCommandError extends Error {
  readonly status: number;

  constructor(message: string, status: number) {
    super(message);
    this.status = status;
  }
}

export function netNamespaceOf(process: Process): Namespace {
  if (process.net instanceof Namespace) return process.net;
  throw new Error('the process has a network namespace');
}

/** Whether a process may change its network namespace. */
export const isNetAdmin = (process: Process): boolean => claimRoot(process, 'NET_ADMIN');

/** Returns the pid of a socket's owner, if the viewer may look into that process. */
export function visiblePidOf(owner: Process, viewer: Process): number | undefined {
  const { identity } = viewer;
  if (owner.identity.uid !== identity.uid && !isCapable(identity, 'SYS_PTRACE')) return undefined;
  const isVisible = viewer.isInHostPidNamespace || owner.pidNamespace === viewer.pidNamespace;
  return isVisible ? owner.pidFor(viewer) : undefined;
}

/** Defines a command that acts on its process's network namespace. */
export const netCommand = (
  name: string,
  run: (process: Process, net: Namespace) => Coroutine<number | void>,
): Program => ({
  name,
  *main(process) {
    const net = netNamespaceOf(process);
    const stack = stackOf(process);
    const { version } = stack;
    try {
      return (yield* run(process, net)) ?? 0;
    } catch (problem) {
      if (!(problem instanceof NetCommandError)) throw problem;
      process.printError(`${problem.message}\n`);
      return problem.status;
    } finally {
      if (stack.version !== version) stack.edited(net);
    }
  },
});
