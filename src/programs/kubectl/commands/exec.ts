/** `kubectl exec` and `kubectl attach`. Follows kubectl pkg/cmd/exec and pkg/cmd/attach. */
import type { Pod } from '../../../api/types.gen.ts';
import { command } from '../command.ts';
import {
  defaultContainer,
  findPod,
  podForObject,
  podRunningTimeoutMs,
  checkContainer,
} from '../containers.ts';
import type { Context } from '../context.ts';
import { cmdError } from '../errors.ts';
import { attachToContainer } from '../attach.ts';
import { attachHelp } from '../help/attach.ts';
import { execHelp } from '../help/exec.ts';
import { usageError } from '../pairs.ts';
import { execInContainer } from '../streams.ts';
import { fetchAll } from '../targets.ts';
import type { PositionalArgs } from '../../../lib/flags/flag-types.ts';

export const exec = command(execHelp, function* (context, words, flags) {
  const { target, typed } = split(context, words, flags.filename.length > 0);
  const timeoutMs = podRunningTimeoutMs(flags, 'exec');
  const pod =
    target === undefined
      ? yield* podOfFile(context, flags.filename, timeoutMs)
      : yield* findPod(context, target, timeoutMs);
  const { phase } = pod.status ?? {};
  if (phase === 'Succeeded' || phase === 'Failed') {
    throw cmdError(`cannot exec into a container in a completed pod; current phase is ${phase}`);
  }
  const container = containerOf(context, pod, { named: flags.container, isQuiet: flags.quiet });
  const isTty = ttyOf(context, flags.stdin, flags.tty);
  yield* execInContainer(
    context,
    {
      namespace: pod.metadata.namespace ?? '',
      pod: pod.metadata.name,
      container,
      hasStdin: flags.stdin,
      isTty,
    },
    typed,
  );
});

function split(context: Context, { args, dash }: PositionalArgs, hasFile: boolean) {
  const before = dash < 0 ? args : args.slice(0, dash);
  const after = dash < 0 ? [] : args.slice(dash);
  const [target] = before;
  if (target === undefined && !hasFile)
    throw cmdError('pod, type/name or --filename must be specified');
  if (before.length > 1 && (dash < 0 || context.has('execRefusesExtraArguments'))) {
    throw usageError(
      'exec [POD] [COMMAND] is not supported anymore. Use exec [POD] -- [COMMAND] instead',
      'exec',
    );
  }
  if (after.length === 0) throw cmdError('you must specify at least one command for the container');
  return { target, typed: after };
}

function* podOfFile(context: Context, filenames: readonly string[], timeoutMs: number) {
  const { infos, errors } = yield* fetchAll(context, { args: [], filenames }, { latest: true });
  const [info] = infos;
  if (errors[0] !== undefined) throw errors[0];
  if (info === undefined) throw cmdError('pod, type/name or --filename must be specified');
  return yield* podForObject(context, info, timeoutMs);
}

function containerOf(
  context: Context,
  pod: Pod,
  { named, isQuiet }: { named: string; isQuiet: boolean },
): string {
  if (named === '') return defaultContainer(context, pod, isQuiet);
  checkContainer(context, pod, named);
  return named;
}

/** Whether to request a TTY. Warns if standard input is not a terminal. */
function ttyOf(context: Context, hasStdin: boolean, wantsTty: boolean): boolean {
  if (!wantsTty || !hasStdin) return wantsTty;
  if (context.process.tty !== undefined) return true;
  context.printError('Unable to use a TTY - input is not a terminal or the right kind of file\n');
  return false;
}

export const attach = command(attachHelp, function* (context, { args }, flags) {
  const [target] = args;
  if (target === undefined) throw cmdError('at least 1 argument is required for attach');
  if (args.length > 2)
    throw cmdError(
      `expected POD, TYPE/NAME, or TYPE NAME, (at most 2 arguments) saw ${args.length}: ${args.join(' ')}`,
    );
  const pod = yield* findPod(
    context,
    args.length === 2 ? args.join('/') : target,
    podRunningTimeoutMs(flags, 'attach'),
  );
  const { phase } = pod.status ?? {};
  if (phase === 'Succeeded' || phase === 'Failed') {
    throw cmdError(`cannot attach a container in a completed pod; current phase is ${phase}`);
  }
  const container = containerOf(context, pod, { named: flags.container, isQuiet: flags.quiet });
  yield* attachToContainer(context, pod, { ...flags, container });
});
