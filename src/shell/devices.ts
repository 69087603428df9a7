/** The endless character devices: /dev/zero, /dev/random and /dev/urandom. */
import { type Process, normalizePath, select, sleep } from '../host/index.ts';
import { textOf } from '../kernel/bytes.ts';
import { stayBusy, noteMachineLoad } from '../host/compute.ts';
import type { Coroutine } from '../kernel/index.ts';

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

/** Prints a block after every pause, without an end. Output to /dev/null needs no events. */
export function* printEndlessly(
  process: Process,
  block: string,
  pauseMs: number,
): Coroutine<never> {
  if (process.stdout.isNull) noteMachineLoad(process);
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
