/** Lets Ctrl-C end an installation or an upgrade, so that Helm can record the failure. */
import { type HostRequest, Inbox, select } from '../../../host/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import type { HelmContext } from '../context.ts';
import { HelmError } from '../errors.ts';

/**
 * Runs `work` until it ends, or until SIGINT or SIGTERM arrives; then it throws. Any other signal
 * ends the process, and leaves the release pending.
 */
export function* cancellable(helm: HelmContext, name: string, work: Coroutine): Coroutine {
  const cancelled = new Inbox<true>();
  helm.process.trap = (signal) => {
    if (signal !== 'SIGINT' && signal !== 'SIGTERM') return false;
    cancelled.push(true);
    return true;
  };
  try {
    for (let step = work.next(); step.done !== true;) {
      const request = step.value as HostRequest;
      const result = yield* request.op === 'sleep'
        ? select([cancelled], request.ms)
        : select([cancelled, ...request.sources], request.timeoutMs);
      if (result?.index === 0) {
        helm.print(`Release ${name} has been cancelled.\n`);
        throw new HelmError('context canceled');
      }
      step = work.next(result && { ...result, index: result.index - 1 });
    }
  } finally {
    helm.process.trap = undefined;
    work.return();
  }
}
