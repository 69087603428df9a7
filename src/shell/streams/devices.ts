/** The endless character devices: /dev/zero, /dev/random and /dev/urandom. */
import { Inbox, type Process, normalizePath, select, sleep, take } from '../../host/index.ts';
import { textOf } from '../../kernel/bytes.ts';
import { stayBusy, noteMachineLoad } from '../../host/cpu/compute.ts';
import type { Coroutine } from '../../kernel/index.ts';
import type { PipeSink } from './streams.ts';

/** The number of random bytes generated. Longer reads repeat them. */
const randomBlockBytes = 4_096;

/** The inputs that `</dev/zero` has opened. They hold only its first bytes. */
export const zeroInputs = new WeakSet<object>();

/** Returns a function that reads from /dev/zero or /dev/urandom, or undefined for other files. */
export function endlessDevice(
  process: Process,
  path: string,
): ((bytes: number) => string) | undefined {
  const at = normalizePath(path, process.cwd);
  if (path === '-' ? zeroInputs.has(process.stdin) : at === '/dev/zero')
    return (bytes) => '\0'.repeat(bytes);
  if (!/^\/dev\/u?random$/.test(at)) return undefined;
  const { random } = process;
  const block = Uint8Array.from({ length: randomBlockBytes }, () => random.below(256));
  const whole = textOf(block);
  return (bytes) =>
    whole.repeat(Math.floor(bytes / randomBlockBytes)) +
    textOf(block.subarray(0, bytes % randomBlockBytes));
}

/** The inputs without an end: pipes, with the process that writes to them, and devices. */
const endlessInputs = new WeakMap<object, Process | 'device'>();

/** Returns the first bytes of a device as standard input, and remembers that they have no end. */
export function asEndlessInput(start: Inbox<string>): Inbox<string> {
  endlessInputs.set(start, 'device');
  return start;
}

/** The most that a filter reads from a writer without an end, such as `yes`, while that runs. */
const maxEndlessBytes = 8 * 1024 * 1024;

/**
 * Lets a filter use one CPU for as long as its input has no end, once it has read enough of it. The
 * pipe is then full, so the writer waits, and neither of them needs events or more memory.
 */
export function* outlastEndlessInput(process: Process, bytesRead: number): Coroutine {
  const source = endlessInputs.get(process.stdin);
  if (source === undefined) return;
  if (source !== 'device' && (bytesRead <= maxEndlessBytes || !source.isRunning)) return;
  const ended = new Inbox<never>();
  if (source !== 'device') source.onExit(() => ended.close());
  noteMachineLoad(process);
  stayBusy(process);
  yield* take(ended);
  stayBusy(process, false);
}

/** Prints a block after every pause, without an end. Output to /dev/null needs no events. */
export function* printEndlessly(
  process: Process,
  block: string,
  pauseMs: number,
): Coroutine<never> {
  if (process.stdout.isNull) noteMachineLoad(process);
  const { readEnd }: PipeSink = process.stdout;
  if (readEnd !== undefined) endlessInputs.set(readEnd, process);
  let wasFull: boolean | undefined;
  for (;;) {
    process.print(block);
    // A writer uses no CPU while it waits for the reader of a pipe.
    const isFull = process.stdout.isFull?.() ?? false;
    if (isFull !== wasFull && process.isRunning) stayBusy(process, !isFull);
    wasFull = isFull;
    yield* process.stdout.isNull ? select([]) : sleep(pauseMs);
  }
}
