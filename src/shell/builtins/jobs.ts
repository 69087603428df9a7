/**
 * The job control builtins. Follows POSIX.1-2017, 2.9.3.1 and 2.11, with bash's output. Jobs are
 * never stopped, because the terminal has no Ctrl-Z.
 */
import { type Signal, processGroupOf, select, signalNumbers } from '../../host/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { hasCorrection } from '../../lib/corrections.ts';
import { waitForForeground } from '../processes/children.ts';
import type { Interpreter } from '../interpreter/interpreter.ts';
import { type Job, isRunning, lastProcess } from '../processes/job-table.ts';

/** Sends a signal to a job's process group. */
export function signalJob({ processes }: Job, signal: Signal): void {
  for (const process of processGroupOf(processes)) process.kill(signal);
}

// oxlint-disable-next-line require-yield -- builtins are coroutines, though most never wait
export function* jobs(args: readonly string[], shell: Interpreter): Coroutine<number> {
  const { state, streams, process } = shell;
  const table = state.jobs.all.length > 0 ? state.jobs : (state.parentJobs ?? state.jobs);
  const specs = hasCorrection(process.machine, 'jobsInSubshells')
    ? args.slice(1).filter((word) => !word.startsWith('-'))
    : [];
  const named = specs.map((word) => table.find(word.replace(/^%?/, '%')) ?? word);
  const options = args
    .slice(1)
    .filter((word) => word.startsWith('-'))
    .join('');
  for (const job of specs.length > 0 ? named : table.all) {
    if (typeof job === 'string') {
      shell.printError(`jobs: ${job}: no such job`);
      continue;
    }
    if (options.includes('r') && !isRunning(job)) continue;
    const line = table.line(job, options.includes('l'));
    streams.stdout.write(options.includes('p') ? `${job.processes[0]?.pid}\n` : line);
  }
  if (specs.length === 0) table.reapFinished();
  return named.some((job) => typeof job === 'string') ? 1 : 0;
}

export function* fg(args: readonly string[], shell: Interpreter): Coroutine<number> {
  const job = requireJob(args, shell);
  if (job === undefined) return 1;
  shell.streams.stdout.write(`${job.text}\n`);
  shell.state.jobs.remove(job);
  const codes = yield* waitForForeground(shell, job.processes);
  return codes.at(-1) ?? 0;
}

// oxlint-disable-next-line require-yield -- builtins are coroutines, though most never wait
export function* bg(args: readonly string[], shell: Interpreter): Coroutine<number> {
  const job = requireJob(args, shell);
  if (job === undefined) return 1;
  shell.printError(`bg: job ${job.number} already in background`);
  return 0;
}

/** Returns the job that `fg` or `bg` names. Prints an error if there is none. */
function requireJob([name = '', word = '%+']: readonly string[], shell: Interpreter) {
  if (!shell.hasJobControl) {
    shell.printError(`${name}: no job control`);
    return undefined;
  }
  const { jobs: own } = shell.state;
  const job = own.find(/^[%\d]/.test(word) && !/^\d/.test(word) ? word : `%${word}`);
  if (job !== undefined && isRunning(job)) return job;
  if (job === undefined) {
    shell.printError(`${name}: ${word === '%+' ? 'current' : word}: no such job`);
    return undefined;
  }
  shell.printError(`${name}: job has terminated`);
  shell.streams.stderr.write(own.reapFinished());
  return undefined;
}

// oxlint-disable-next-line require-yield -- builtins are coroutines, though most never wait
export function* disown(args: readonly string[], { state }: Interpreter): Coroutine<number> {
  const job = state.jobs.find(args[1] ?? '%+');
  if (job !== undefined) state.jobs.remove(job);
  return job === undefined ? 1 : 0;
}

/** `wait -n`: waits for the first job to finish. */
function* waitForAny({ state: { jobs: own } }: Interpreter): Coroutine<number> {
  const { all } = own;
  if (all.length === 0) return 127;
  if (all.every((job) => lastProcess(job).isRunning))
    yield* select(all.map((job) => lastProcess(job).exit));
  const job = all.find((one) => !lastProcess(one).isRunning) as Job;
  own.remove(job);
  return lastProcess(job).exitCode ?? 0;
}

/** Waits for background jobs. A trapped signal interrupts the wait. */
export function* wait(args: readonly string[], shell: Interpreter): Coroutine<number> {
  const { jobs: own, traps } = shell.state;
  if (args[1] === '-n') return yield* waitForAny(shell);
  const words = args.slice(1).filter((word) => !word.startsWith('-'));
  let status = 0;
  const wanted = words.map((word) => own.find(word) ?? word);
  for (const job of words.length > 0 ? wanted : own.all) {
    if (typeof job === 'string') {
      const what = job.startsWith('%')
        ? `${job}: no such job`
        : `pid ${job} is not a child of this shell`;
      shell.printError(`wait: ${what}`);
      status = 127;
      continue;
    }
    for (const process of job.processes) {
      if (!process.isRunning) continue;
      const found = yield* select([process.exit, traps.pending]);
      if (found?.index !== 1) continue;
      const signal = found.value as Signal;
      traps.pending.putBack(signal);
      return 128 + signalNumbers[signal];
    }
    status = lastProcess(job).exitCode ?? 0;
    // An interactive shell keeps the job, to report it at the next prompt.
    if (!shell.hasJobControl) own.remove(job);
  }
  return words.length === 0 ? 0 : status;
}
