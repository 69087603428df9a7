/** Runs the director's worker with code coverage during the build: see profile-thread.mjs. */
import { Worker } from 'node:worker_threads';
import type { Bundle } from './bundle.ts';
import { type Constant, withGetters } from './constants.ts';
import type { ProfileStep } from './profile-steps.ts';
import type { Coverage } from './split.ts';

export interface Profile {
  /** The director's first update: the default world at the moment when it opens. */
  readonly opening: unknown;
  /** Covers the opening and the first command. */
  readonly startup: Coverage;
  /** Covers each of the other steps. */
  readonly later: readonly Coverage[];
}

/** A block or function in V8's coverage, and how often it ran. */
type Range = readonly [start: number, end: number, count: number];

interface Measurement {
  readonly ranges: readonly Range[];
  readonly output: string;
}

/** Real ms. An idle computer needs a few seconds. */
const timeoutMs = 300_000;

/** Opens the default world and runs the steps. The first one belongs to the startup. */
export async function profile(
  bundle: Bundle,
  constants: readonly Constant[],
  steps: readonly ProfileStep[],
): Promise<Profile> {
  const { code, originalOffset } = withGetters(bundle.code, constants);
  const thread = new Worker(new URL('./profile-thread.mjs', import.meta.url), {
    workerData: { code, steps },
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
      throw new Error(`the first command failed while the worker was profiled: ${first.output}`);
    }
    const coverageOf = ({ ranges }: Measurement): Coverage =>
      toCoverage(
        bundle,
        ranges.map(([start, end, count]) => [originalOffset(start), originalOffset(end), count]),
      );
    return { opening, startup: coverageOf(first), later: others.map(coverageOf) };
  } finally {
    await thread.terminate();
  }
}

function toCoverage({ code, conditionalYields }: Bundle, ranges: readonly Range[]): Coverage {
  const hasRun = new Uint8Array(code.length);
  // Inner ranges overwrite outer ones.
  for (const [start, end, count] of ranges.toSorted((a, b) => a[0] - b[0] || b[1] - a[1])) {
    if (count > 0) {
      hasRun.fill(1, start, end);
      continue;
    }
    // After `a ? b : yield c`, V8 counts the rest of the block only if the `yield` was reached.
    // That range starts after the semicolon, if there is one.
    const around = conditionalYields.findLast(
      (span) => span.start < start && start <= span.end + 1,
    );
    hasRun.fill(0, start, Math.min(end, around?.end ?? end));
  }
  return (offset) => hasRun[offset] === 1;
}
