/**
 * Runs scripts from the command line on the console's machine, each in its own bash without a
 * terminal. Their output and exit codes go to the trace.
 */
import {
  Inbox,
  type Machine,
  type Process,
  type OutputSink,
  defaultPath,
} from '../../host/index.ts';
import { homeOf } from '../../host/files/home.ts';
import { startParameters } from '../../host/kernel-facts/sysctl.ts';
import { learnerView } from '../../host/files/laptop-files.ts';

/** A script to run. `run` is the caller's id for it; `stdin` is its entire input. */
export interface ScriptInput {
  readonly run: number;
  readonly script: string;
  readonly stdin?: string;
}

/** Traces `output {run, stream, text}` for each write, and `ran {run, code}` at the end. */
export class ScriptRuns {
  private readonly machine: Machine;
  private readonly running = new Map<number, Process>();

  constructor(machine: Machine) {
    this.machine = machine;
    machine.onHalt(() => this.halted());
  }

  start({ run, script, stdin }: ScriptInput): void {
    const { machine } = this;
    const program = machine.programs.get('bash');
    if (!machine.isOn || program === undefined) return this.finished(run, 255);
    const { role } = machine.description;
    const home = homeOf(role);
    const user = role === 'workstation' ? 'learner' : 'root';
    const input = new Inbox<string>();
    if (stdin !== undefined && stdin !== '') input.push(stdin);
    input.close();
    startParameters(machine.files);
    const process = machine.spawn({
      program,
      args: ['bash', '-c', script],
      cwd: home,
      isUsers: true,
      user,
      ...(role === 'workstation' && { files: learnerView(machine.files) }),
      env: { HOME: home, USER: user, SHELL: '/bin/bash', PATH: defaultPath },
      stdin: input,
      stdout: this.sink(run, 'stdout'),
      stderr: this.sink(run, 'stderr'),
    });
    this.running.set(run, process);
    process.onExit(() => {
      if (this.running.delete(run)) this.finished(run, process.exitCode ?? 255);
    });
  }

  /** Sends SIGINT to a script and all its descendants. */
  interrupt(run: number): void {
    const script = this.running.get(run);
    if (script === undefined) return;
    for (const process of [...this.machine.processes.values()]) {
      if (isDescendant(process, script)) process.kill('SIGINT');
    }
    script.kill('SIGINT');
  }

  private sink(run: number, stream: 'stdout' | 'stderr'): OutputSink {
    return {
      write: (text) => {
        this.machine.site.trace({ type: 'output', run, stream, text });
        return true;
      },
      end: () => undefined,
    };
  }

  private finished(run: number, code: number): void {
    this.machine.site.trace({ type: 'ran', run, code });
  }

  private halted(): void {
    const lost = [...this.running.keys()];
    this.running.clear();
    for (const run of lost) this.finished(run, 255);
  }
}

export function isDescendant(process: Process, ancestor: Process): boolean {
  for (let at = process.parent; at !== undefined; at = at.parent) if (at === ancestor) return true;
  return false;
}
