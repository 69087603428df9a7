/**
 * Stops a fork loop before it uses up the browser's memory, as `ulimit -u` or a Pod's PID limit does.
 *
 * Simplified (Shell; note processLimit): A workload, or a terminal with its jobs, has at most 2,048 processes on a machine.
 */
import { type Process, sleep } from '../../host/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { hasDashEcho } from '../builtins/echo.ts';
import { Jump } from '../interpreter/jump.ts';
import type { ShellState } from '../state.ts';
import type { Streams } from '../streams/streams.ts';

/** The parts of an interpreter that a failed fork needs. */
interface ForkingShell {
  readonly process: Process;
  readonly state: ShellState;
  readonly streams: Streams;
  readonly name: string;
  readonly isBash: boolean;
  readonly hasJobControl: boolean;
  printError(message: string): void;
}

const maxProcesses = 2_048;
const cause = 'Resource temporarily unavailable';

/**
 * A fork bomb would live on the slots that its own processes free, and its chain of parents would grow.
 * So once a workload is full, its deeply nested shells cannot fork for longer than bash retries.
 */
const bomb = { depth: 8, refusedMs: 20_000 };
const refusedUntil = new WeakMap<object, number>();

function isDeeplyNested(process: Process): boolean {
  let ancestor: Process | undefined = process;
  for (let depth = 0; depth < bomb.depth; depth += 1) ancestor = ancestor?.parent;
  return ancestor !== undefined;
}

function isFull({ process }: ForkingShell): boolean {
  const { workload, machine, site } = process;
  if ((workload?.processCount ?? machine.processes.size) >= maxProcesses) return true;
  return site.now < (refusedUntil.get(workload ?? machine) ?? 0) && isDeeplyNested(process);
}

/** Waits until the shell may start a process. If it may not, ends its script or its command line. */
export function* awaitProcessSlot(shell: ForkingShell): Coroutine {
  if (!isFull(shell)) return;
  // Its children have not had a turn yet, and most commands end at once.
  if (!isDeeplyNested(shell.process)) yield* sleep(1);
  if (!isFull(shell)) return;
  const { workload, machine, site } = shell.process;
  refusedUntil.set(workload ?? machine, site.now + bomb.refusedMs);
  workload?.showNote('processLimit');
  for (const seconds of shell.isBash ? [1, 2, 4, 8] : []) {
    shell.streams.stderr.write(`${shell.name}: fork: retry: ${cause}\n`);
    yield* sleep(seconds * 1000);
    if (!isFull(shell)) return;
  }
  if (shell.isBash) shell.streams.stderr.write(`${shell.name}: fork: ${cause}\n`);
  else shell.printError(hasDashEcho(shell.process) ? 'Cannot fork' : `can't fork: ${cause}`);
  shell.state.status = shell.isBash ? 254 : 2;
  throw new Jump(shell.hasJobControl ? 'interrupt' : 'exit', shell.state.status);
}
