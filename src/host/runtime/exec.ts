import type { Inbox } from '../processes/inbox.ts';
import { type LimitNote, noteLimit } from '../notes/limit-notes.ts';
import type { Machine } from '../machine.ts';
import type { Process, OutputSink } from '../processes/process.ts';
import type { Tty } from '../terminals/terminal.ts';
import type { Identity } from '../permissions/identity.ts';
import type { Container, ContainerSandbox } from './container.ts';
import { defaultPath } from '../processes/login.ts';
import { limitOfMissing, findExecutable } from './executables.ts';
import { type RuntimeResult, failure, success } from './runtime-error.ts';
import { currentCommand } from '../processes/command-tracer.ts';
import {
  type Origin,
  type StandInScope,
  setStandInScope,
  standInScopeOf,
} from './stand-in/scope.ts';
import { findInStandIn } from './stand-in/commands.ts';
import { summarize } from './stand-in/run.ts';
import { showNote } from '../notes/not-simulated.ts';
import { containerPrograms } from './added-commands.ts';

/** A command to run in a running container. */
export interface ExecOptions {
  readonly command: readonly string[];
  readonly stdin?: Inbox<string>;
  readonly stdout: OutputSink;
  readonly stderr: OutputSink;
  readonly limitNote?: LimitNote;
  /** Set for a probe or hook, in which a stand-in skips the programs that it lacks. */
  readonly origin?: Origin;
  /** The terminal that it is attached to. */
  readonly tty?: Tty;
  /** The settings that `docker exec` gives in place of the container's. */
  readonly overrides?: {
    readonly cwd: string;
    readonly user: string;
    readonly identity: Identity;
    readonly env: Readonly<Record<string, string>>;
  };
}

/** The setup time: the shim starts runc, which re-executes itself to enter the namespaces. */
const runcExecMs = 40;

/** Starts a command in a container, next to its own processes. */
export function startExec<S extends ContainerSandbox>(
  machine: Machine,
  container: Container<S>,
  { command, stdin, stdout, stderr, tty, overrides, limitNote, origin }: ExecOptions,
): RuntimeResult<Process> {
  const { config, files, image, sandbox } = container;
  const { env, identity } = overrides ?? container;
  if (container.state !== 'running') {
    const state = container.state === 'exited' ? 'CONTAINER_EXITED' : 'CONTAINER_CREATED';
    return failure('Unknown', `container is in ${state} state`);
  }
  const cwd = overrides?.cwd ?? config.workingDir ?? image.workingDir;
  const programs = containerPrograms(image, machine);
  const run = container.process && standInScopeOf(container.process)?.run;
  const scope: StandInScope | undefined = run?.plan.runsCommands
    ? { run, origin: origin ?? { kind: 'user' }, role: 'step' }
    : undefined;
  const found = scope
    ? findInStandIn({ ...scope, cwd, path: env['PATH'] }, command)
    : findExecutable(programs, machine.programs, files, command, env['PATH'] ?? defaultPath, cwd);
  if (typeof found === 'string') {
    const speaker = { site: machine.site, args: command, env, limitNote, cgroup: container };
    noteLimit(speaker, limitOfMissing(files, command, found));
    if (run !== undefined && origin === undefined && /not found|no such file/.test(found))
      showNote(machine, 'standInLacks', {
        image: run.shortName,
        name: summarize(command.slice(0, 1)),
      });
    return failure(
      'Unknown',
      'failed to exec in container: failed to start exec ' +
        `"${execId(machine)}": OCI runtime exec failed: ` +
        `exec failed: unable to start container process: ${found}: unknown`,
    );
  }
  const process = machine.spawn({
    ...found,
    setUpMs: runcExecMs,
    command: currentCommand(),
    env: tty === undefined ? env : withTerminal(env),
    cwd,
    user: overrides?.user ?? config.user ?? (image.user === '' ? 'root' : image.user),
    identity,
    files,
    programs,
    net: sandbox.net ?? machine.net,
    ...(stdin === undefined ? {} : { stdin }),
    stdout,
    stderr,
    limitNote,
    container: container.id,
    cgroup: container,
    ...(config.pidNamespace === undefined ? {} : { pidNamespace: config.pidNamespace }),
    ...(tty === undefined ? {} : { tty }),
  });
  setStandInScope(process, scope);
  if (origin === undefined && process.isRunning) machine.execFiles.follow(container, process);
  return success(process);
}

/** Adds TERM. runc keeps HOME last. */
function withTerminal({ HOME, ...env }: Readonly<Record<string, string>>): Record<string, string> {
  return { ...env, TERM: 'xterm', ...(HOME === undefined ? {} : { HOME }) };
}

/** Returns a random id of 64 hexadecimal digits. */
function execId({ site }: Machine): string {
  const random = site.randomFor('id', 'exec');
  let id = '';
  for (let i = 0; i < 8; i++) id += random.next().toString(16).padStart(8, '0');
  return id;
}
