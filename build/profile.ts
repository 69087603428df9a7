/** Runs the director's worker with code coverage during the build: see profile-thread.mjs. */
import { Worker } from 'node:worker_threads';
import type { InstrumentedCode } from './constants.ts';
import type { Coverage } from './split.ts';

export interface Profile {
  /** The director's first update: the default world at the moment when it opens. */
  readonly opening: unknown;
  /** Covers the opening and the first command. */
  readonly startup: Coverage;
  /** Covers each of the other command lines. */
  readonly commands: readonly Coverage[];
}

/** V8's ranges for one command line as start, end and count, and the command's output. */
interface Measurement {
  readonly ranges: readonly (readonly [number, number, number])[];
  readonly output: string;
}

/** Real ms. An idle computer needs a few seconds. */
const timeoutMs = 300_000;

export async function profile(
  { code, originalOffset }: InstrumentedCode,
  firstCommand: string,
  commands: readonly string[],
): Promise<Profile> {
  const thread = new Worker(new URL('./profile-thread.mjs', import.meta.url), {
    workerData: { code, commands: [firstCommand, ...commands] },
  });
  try {
    const { opening, measurements } = await new Promise<{
      opening: unknown;
      measurements: [Measurement, ...Measurement[]];
    }>((resolve, reject) => {
      thread.once('message', resolve).once('error', reject);
      setTimeout(() => reject(new Error('profiling the worker timed out')), timeoutMs).unref();
    });
    const [first, ...others] = measurements;
    if (!/worker-2 +Ready/.test(first.output)) {
      throw new Error(`${firstCommand} failed while the worker was profiled: ${first.output}`);
    }
    const coverageOf = ({ ranges }: Measurement): Coverage => {
      const hasRun = new Uint8Array(code.length);
      // Inner ranges overwrite outer ones.
      for (const [start, end, count] of ranges.toSorted((a, b) => a[0] - b[0] || b[1] - a[1])) {
        hasRun.fill(Math.sign(count), originalOffset(start), originalOffset(end));
      }
      return (offset) => hasRun[offset] === 1;
    };
    return { opening, startup: coverageOf(first), commands: others.map(coverageOf) };
  } finally {
    await thread.terminate();
  }
}
