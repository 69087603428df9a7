/**
 * Attaches to a container's main process, for attach, run and debug. Follows kubectl
 * pkg/cmd/attach.
 */
import type { Pod } from '../../api/types.gen.ts';
import type { Coroutine } from '../../kernel/index.ts';
import type { Context } from './context.ts';
import { attachTo } from './streams.ts';

export interface AttachOptions {
  readonly container: string;
  readonly stdin: boolean;
  readonly tty: boolean;
  readonly quiet: boolean;
}

const logWarning =
  'All commands and output from this session will be recorded in container logs, including ' +
  'credentials and sensitive information passed through the command prompt.\n';

/** Attaches, with a TTY if both sides have one. Afterwards prints how to resume the session. */
export function* attachToContainer(
  context: Context,
  pod: Pod,
  { container, stdin, tty, quiet }: AttachOptions,
): Coroutine {
  const { name, namespace = '' } = pod.metadata;
  const { containers = [], initContainers = [], ephemeralContainers = [] } = pod.spec ?? {};
  const found = [...containers, ...initContainers, ...ephemeralContainers].find(
    (one) => one.name === container,
  );
  // A container with a TTY always gets one, whether or not -t is set.
  const hasTty = found?.tty === true;
  if (tty && !hasTty && !quiet) {
    context.printError(
      `error: Unable to use a TTY - container ${container} did not allocate one\n`,
    );
  }
  const isTerminal = context.process.tty !== undefined;
  if (hasTty && stdin && !isTerminal) {
    context.printError('Unable to use a TTY - input is not a terminal or the right kind of file\n');
  }
  if (!quiet && context.has('attachWarnsOfLogs')) context.printError(logWarning);
  if (!quiet) context.printError("If you don't see a command prompt, try pressing enter.\n");
  yield* attachTo(context, {
    namespace,
    pod: name,
    container,
    hasStdin: stdin,
    isTty: hasTty && isTerminal,
  });
  const isRaw = hasTty && stdin && isTerminal;
  if (!quiet && isRaw) printReattachMessage(context, pod, container);
}

function printReattachMessage(context: Context, { metadata, spec }: Pod, container: string): void {
  const hasNamespace = context.has('reattachNamesNamespace');
  if (!hasNamespace && spec?.restartPolicy !== 'Always') return;
  const isEphemeral = spec?.ephemeralContainers?.some(({ name }) => name === container);
  const namespace = hasNamespace ? ` -n ${metadata.namespace ?? ''}` : '';
  const command = `'kubectl attach ${metadata.name} -c ${container}${namespace} -i -t'`;
  context.print(
    isEphemeral
      ? 'Session ended, the ephemeral container will not be restarted but may be reattached using ' +
          `${command} if it is still running\n`
      : `Session ended, resume using ${command} command${hasNamespace ? '' : ' when the pod is running'}\n`,
  );
}
