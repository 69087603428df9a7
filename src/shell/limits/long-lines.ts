/**
 * Commands that fill memory with text, such as `head -c 300m /dev/zero | tail` or `x=$(yes)`.
 *
 * Simplified (CPU and memory): Text counts as memory in `sort` and `tac`, as one long line in a program such as `tail`
 * or `grep`, and in a shell's large variables. `head` and `dd` cannot write more than 128 MiB to a pipe.
 */
import { type Process, select, sleep } from '../../host/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { startedWith } from '../../lib/corrections.ts';
import type { ShellState } from '../state.ts';
import type { PipeSink } from '../streams/streams.ts';

const fillMs = 500;
/** Shorter texts are not counted. */
const longTextBytes = 2 ** 18;
/** No file is longer, so such an input has no end. */
const endlessBytes = 2 ** 28;

const isCounted = ({ cgroup, machine }: Process, bytes: number): boolean =>
  bytes >= longTextBytes && cgroup !== undefined && startedWith(machine, 'resourceModel');

const holdsAll = ({ program: { name } }: Process): boolean => name === 'sort' || name === 'tac';

const holdsLines = ({ program: { name }, args }: Process): boolean =>
  name === 'tail'
    ? !args.some((word) => /^(-c|--bytes)/.test(word))
    : /^(.?grep|sed|awk)$/.test(name);

/** Counts a line as memory of the process that reads the writer's pipe. This may cause an OOM kill. */
export function* chargeLongLine(writer: Process, bytes: number): Coroutine {
  yield* sleep(fillMs);
  const { readEnd }: PipeSink = writer.stdout;
  const reader = [...writer.machine.processes.values()].find(
    (one) => one.stdin === readEnd && (holdsLines(one) || holdsAll(one)),
  );
  reader?.cgroup?.memory.use(reader, bytes);
  if (!writer.isRunning) yield* select([]);
}

/** Whether a command keeps all of an input that starts so in memory. */
export const holdsInput = (process: Process, start: string): boolean =>
  holdsAll(process) || (holdsLines(process) && !start.includes('\n'));

/** Sets the memory that a process uses for its buffers. Never returns after an OOM kill. */
export function* holdBytes(process: Process, bytes: number): Coroutine {
  if (!isCounted(process, bytes)) return;
  process.cgroup?.memory.use(process, bytes);
  if (!process.isRunning) yield* select([]);
}

/** Counts the input that a command has read so far, and keeps. */
export function* holdInput(process: Process, bytes: number): Coroutine {
  yield* bytes > endlessBytes ? exhaustMemory(process, bytes) : holdBytes(process, bytes);
}

/** Simulates buffering an endless input: memory grows until the process is OOM-killed. */
export function* exhaustMemory(process: Process, from = 1_000_000): Coroutine<never> {
  const { cgroup, machine } = process;
  for (let bytes = from; ; bytes *= 2) {
    yield* sleep(50);
    if (cgroup !== undefined) cgroup.memory.use(process, bytes);
    else if (bytes > machine.description.memoryBytes) process.kill('SIGKILL');
  }
}

/** Counts a shell's variables and a long text that it is building. Returns false after an OOM kill. */
export function chargeShellText(process: Process, state: ShellState, length: number): boolean {
  if (!isCounted(process, length)) return true;
  let bytes = length;
  for (const name of [...state.variables.keys(), ...state.arrays.names()])
    for (const value of state.elements(name)) bytes += value.length;
  process.cgroup?.memory.use(process, bytes);
  return process.isRunning;
}
