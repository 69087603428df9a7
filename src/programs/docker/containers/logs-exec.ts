/** `logs` and `exec`. */
import { BackgroundWriters } from '../../../host/processes/background-writers.ts';
import { Inbox, type OutputSink, take } from '../../../host/index.ts';
import { homeOf, identityIn } from '../../../host/runtime/container.ts';
import { startExec } from '../../../host/runtime/exec.ts';
import { type LogLine, nanoTime } from '../../../host/runtime/logs.ts';
import { parseTime } from '../../../kernel/calendar.ts';
import { CommandError } from '../../../lib/command-error.ts';
import { parseGoDuration } from '../../../lib/go/duration.ts';
import { clientError, type CommandContext, type DockerCommand } from '../command.ts';
import { ContainerTty, type EngineContainer } from '../engine/container.ts';
import { EngineError } from '../engine/errors.ts';
import { resolveUser, startError } from '../engine/start.ts';
import { checkTerminal, forwardInput } from './attach.ts';
import { environmentOf, processFlags } from './options.ts';

/** Returns the time of `--since` or `--until`: a duration ago, a timestamp, or seconds since 1970. */
export function timeOf(
  { flags, flavor, process }: CommandContext,
  name: string,
): number | undefined {
  const text = flags.value(name);
  if (text === undefined) return undefined;
  const ago = parseGoDuration(text);
  if (ago !== undefined) return process.site.clock - ago;
  if (/^\d+$/.test(text)) return Number(text) * 1000;
  const time = parseTime(text) ?? parseTime(`${text}Z`) ?? parseTime(`${text}T00:00:00Z`);
  if (time !== undefined) return time;
  throw clientError(
    flavor,
    `invalid value for "${name}": failed to parse value as time or duration: "${text}"`,
  );
}

const logs: DockerCommand = {
  names: ['container logs', 'logs'],
  usage: '[OPTIONS] CONTAINER',
  summary: "Print a container's output",
  flags: {
    'f,follow': 'Follow log output',
    'since=string': 'Start at this time, or this long ago, such as 10m',
    'n,tail=string': 'Print only this many of the last lines (default "all")',
    't,timestamps': 'Show timestamps',
    'until=string': 'Stop at this time, or this long ago, such as 10m',
  },
  notSimulated: 'details color l,latest names',
  argumentCount: [1, 1],
  completes: 'containers',
  *run(context) {
    const { engine, process, flags, args } = context;
    const container = engine.get(args[0] ?? '');
    const [since = 0, until = Infinity] = [timeOf(context, 'since'), timeOf(context, 'until')];
    const show = ({ time, stream, text }: LogLine) => {
      if (time < since || time > until) return;
      const line = `${flags.has('timestamps') ? `${nanoTime(time)} ` : ''}${text}\n`;
      if (stream === 'stdout') process.print(line);
      else process.printError(line);
    };
    const lines = container.logs.flatMap((log) => log.lines);
    const tail = /^\d+$/.test(flags.value('tail') ?? '') ? Number(flags.value('tail')) : Infinity;
    lines.slice(Math.max(0, lines.length - tail)).forEach(show);
    const log = container.run?.log;
    if (!flags.has('follow') || log === undefined) return;
    let shown = log.dropped + log.lines.length;
    const updates = new Inbox<true>();
    const stop = log.follow(() => updates.push(true));
    try {
      while (!log.isEnded) {
        yield* take(updates);
        log.lines.slice(Math.max(0, shown - log.dropped)).forEach(show);
        shown = log.dropped + log.lines.length;
      }
    } finally {
      stop();
    }
  },
};

function notRunningError({ id, status }: EngineContainer): EngineError {
  return new EngineError(
    status === 'restarting'
      ? `Container ${id} is restarting, wait until the container is running`
      : `container ${id} is not running`,
    'can only create exec sessions on running containers: container state improper',
  );
}

const exec: DockerCommand = {
  names: ['container exec', 'exec'],
  usage: '[OPTIONS] CONTAINER COMMAND [ARG...]',
  summary: 'Start another process inside a container',
  flags: { ...processFlags, 'd,detach': 'Return at once, and leave the command running' },
  notSimulated: 'detach-keys privileged l,latest preserve-fds',
  argumentCount: [2, Infinity],
  endsFlagsAtArgument: true,
  completes: 'containers',
  *run(context) {
    const { engine, process, flags, flavor, args } = context;
    const [name = '', ...command] = args;
    const container = engine.get(name);
    const { run } = container;
    const isAttached = !flags.has('detach');
    checkTerminal(context, isAttached && flags.has('interactive') && flags.has('tty'));
    if (run?.state !== 'running') throw notRunningError(container);
    const config = {
      ...run.config,
      ...(flags.has('user') && resolveUser(run.files, flags.value('user') ?? '')),
    };
    const cwd = flags.value('workdir') ?? container.workingDir;
    const fail = (cause: string) => {
      const { podmanMessage, exitCode = 127 } = startError(cause, command);
      const text = `OCI runtime exec failed: exec failed: ${cause}`;
      return new CommandError(
        flavor === 'docker' ? text : `Error: ${cause.includes('exec: ') ? podmanMessage : cause}`,
        exitCode,
      );
    };
    if (!cwd.startsWith('/')) throw fail('Cwd must be an absolute path: unknown');
    if (run.files.stat(cwd)?.type !== 'directory')
      throw fail(
        `unable to start container process: chdir to cwd ("${cwd}") set in config.json failed: no such file or directory: unknown`,
      );
    const writers = new BackgroundWriters();
    // The command keeps running if the client leaves.
    const sink = (write: (text: string) => void): OutputSink => ({
      writers: flags.has('tty') ? undefined : writers,
      write: (text) => (isAttached && process.isRunning && write(text), true),
      end: () => undefined,
    });
    const stdout = sink((text) => process.print(text));
    const tty = flags.has('tty') ? new ContainerTty() : undefined;
    const stdin = isAttached && flags.has('interactive') ? new Inbox<string>() : undefined;
    const user = config.user ?? 'root';
    const started = startExec(engine.machine, run, {
      command,
      stdout,
      stderr: tty === undefined ? sink((text) => process.printError(text)) : stdout,
      ...(stdin !== undefined && { stdin }),
      ...(tty !== undefined && { tty }),
      overrides: {
        cwd,
        user,
        identity: { ...run.identity, ...identityIn(run.files, run.image, config) },
        env: {
          ...run.env,
          ...(flags.has('user') && { HOME: homeOf(run.files, user) }),
          ...environmentOf(context),
        },
      },
    });
    if (!started.ok) throw fail(started.error.message.replace(/^.*exec failed: /, ''));
    if (tty !== undefined) tty.foreground = [started.value];
    if (!isAttached) return 0;
    const code = yield* forwardInput(process, {
      stdin,
      closesStdin: true,
      tty,
      exit: started.value.exit,
      signal: undefined,
    });
    // Docker waits only two seconds for the output of background jobs.
    yield* writers.waitForNone(2_000);
    return code;
  },
};

export const processCommands: readonly DockerCommand[] = [logs, exec];
