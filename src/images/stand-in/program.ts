/** The program that takes the place of each one that a stand-in lacks. */
import type { Daemon, Process, Program, Signal } from '../../host/index.ts';
import { reportSkipped } from '../../host/runtime/stand-in/commands.ts';
import { noteGuess, settingsOf } from '../../host/runtime/stand-in/guesses.ts';
import { type StandInRun, summarize } from '../../host/runtime/stand-in/run.ts';
import { type StandInScope, standInScopeOf } from '../../host/runtime/stand-in/scope.ts';
import { standInPath } from '../../host/runtime/stand-ins.ts';
import { showNote } from '../../host/notes/not-simulated.ts';
import { formatGoDuration } from '../../lib/go/duration.ts';
import { StandInServer } from './server.ts';

/** The time that a missing program takes to complete, except in a probe or hook. */
const workMs = 1_000;

type ApplicationEvent = { readonly type: 'started' | 'completed' };

/** Whether a task must not complete, because `--crash` will end it. */
const awaitsCrash = ({ plan, options }: StandInRun): boolean =>
  plan.completes && options.crashAfterMs !== undefined;

/** Serves on the container's ports, or completes its task. */
class Application implements Daemon {
  private readonly process: Process;
  private readonly run: StandInRun;
  private readonly server: StandInServer;

  constructor(process: Process, run: StandInRun) {
    this.process = process;
    this.run = run;
    this.server = new StandInServer(process, run, this.log);
    this.announce();
    const { startDelayMs = 0 } = run.options;
    if (startDelayMs > 0)
      this.log(
        `Starting in ${formatGoDuration(startDelayMs)}${run.causeOf('startDelayMs', '--start-delay')}`,
      );
    process.after(startDelayMs, { type: 'started' } satisfies ApplicationEvent);
    if (!run.plan.runsCommands) run.followOptions(process);
  }

  receive({ type }: ApplicationEvent): void {
    const { process, run } = this;
    if (type === 'completed' && !awaitsCrash(run)) return this.exit('Completed');
    run.application = process;
    if (run.plan.completes) process.after(workMs, { type: 'completed' } satisfies ApplicationEvent);
    else this.server.listen();
  }

  signal(signal: Signal): boolean {
    if (!['SIGTERM', 'SIGINT', 'SIGQUIT', this.run.stopSignal].includes(signal)) return false;
    const { sigterm = 'exit' } = this.run.options;
    if (sigterm === 'unhandled') {
      if (this.process.isInit) this.log(`Ignoring ${signal} as PID 1 (sigterm: unhandled)`);
      return false;
    }
    const stop = (): void => this.exit(`Stopping on ${signal}`);
    if (sigterm === 'finish') this.server.shutDown(stop);
    else stop();
    return true;
  }

  private announce(): void {
    const { process, run } = this;
    const { plan, shortName: image } = run;
    const { name } = process.program;
    // A script's arguments are left out, since they may hold the values of Secrets.
    const isWhole = process.args[0] === standInPath || name === plan.command[0];
    const command = summarize(isWhole ? plan.command : [name]);
    const line = `Not running the command: ${command}`;
    run.introduce();
    run.addSkip({ command, place: 'application', kind: 'program' });
    const limitBytes = process.cgroup?.memory.limitBytes ?? Infinity;
    noteGuess(run, { is: 'limited', limitBytes, settings: settingsOf(run, process) });
    if (command === '') {
      if (plan.runsCommands && plan.completes) showNote(process, 'standInCompletes', { image });
    } else if (!plan.runsCommands) run.log(line);
    else run.report(line, plan.completes ? 'standInSkipped' : 'standInServes', { image, command });
  }

  private exit(message: string): void {
    this.log(message);
    this.process.end(0);
  }

  /** Follows a server's redirections. The output of a task is data, so it stays empty. */
  private readonly log = (text: string): void =>
    this.run.log(text, this.run.plan.completes ? undefined : this.process.stdout);
}

/** Exits with code 0 and without output, so that the script, probe or hook continues. */
function skip(process: Process, scope: StandInScope): Daemon {
  const { run, origin, role } = scope;
  const { isPipe, file } = process.stdout;
  const isMain = origin.kind === 'command';
  const isRead = role === 'captured' || isPipe === true || file !== undefined;
  reportSkipped(scope, process.program.name, isRead ? 'read' : 'program');
  if (isRead) origin.lacksOutput = true;
  const launches = isMain && role === 'launcher' && !run.plan.completes;
  process.after(isMain ? Math.max(workMs, launches ? run.startsAt - process.site.now : 0) : 1, {});
  return {
    receive() {
      if (isMain && awaitsCrash(run)) return void process.after(workMs, {});
      if (launches && run.main !== undefined && run.application === undefined) {
        run.application = run.main;
        new StandInServer(run.main, run, (text) => run.log(text)).listenOnOtherPorts();
      }
      process.end(0);
    },
  };
}

export const standInProgram: Program = {
  name: 'stand-in',
  // The application's reaction depends on its options.
  onSigterm: 'default',
  start(process) {
    const scope = standInScopeOf(process);
    if (scope === undefined || scope.origin.kind === 'user') {
      process.printError('stand-in: this program runs only as the main process of a container\n');
      process.end(1);
      return {};
    }
    const isApplication = scope.origin.kind === 'command' && scope.role === 'application';
    return isApplication ? new Application(process, scope.run) : skip(process, scope);
  },
};
