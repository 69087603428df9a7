import { execFileSync } from 'node:child_process';

/**
 * The tests create and drop thousands of worlds, on cores that are all busy. A larger heap, no
 * parallel garbage collection and less inlining save about a tenth of their CPU time.
 */
const wanted = [
  '--min-semi-space-size=64',
  '--max-semi-space-size=64',
  '--initial-old-space-size=1024',
  '--single-threaded-gc',
  '--max-inlined-bytecode-size-cumulative=250',
  '--no-flush-bytecode',
];

/**
 * A command that boots one world ends before most of its optimized code is used. Optimizing less and
 * collecting less garbage save about a third of its CPU time.
 */
const wantedForCommands = [
  '--interrupt-budget=1000000',
  '--min-semi-space-size=64',
  '--single-threaded-gc',
];

/** Returns the options that this version of Node does not refuse. */
function supported(options: readonly string[]): string[] {
  const help = execFileSync(process.execPath, ['--v8-options'], { encoding: 'utf8' });
  return options.filter((option) => help.includes(`  ${option.replace(/no-|=.*/g, '')} (`));
}

/** Returns V8's options for Vitest's workers. */
export const testV8Options = (): string[] => supported(wanted);

/** V8's options for a Chromium that only simulates. It ignores those that it does not know. */
export const chromiumV8Options: readonly string[] = wanted;

/** V8's options for a test's page, which is closed before most optimized code would be used. */
export const pageV8Options: readonly string[] = [
  '--min-semi-space-size=32',
  '--max-semi-space-size=64',
  '--initial-old-space-size=512',
  '--single-threaded-gc',
  '--no-flush-bytecode',
  '--invocation-count-for-maglev=3000',
  '--invocation-count-for-turbofan=100000',
];

/**
 * Returns V8's options for a `kubarium` process of a test. With any option, `kubarium run` does not
 * use its startup snapshot.
 */
export const commandV8Options = (): string[] => supported(wantedForCommands);
