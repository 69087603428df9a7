/**
 * V8's settings for the tests. By default it saves memory, and optimizes early on a spare core. The
 * tests have memory, but no spare core. Every compiler stays on.
 */
import { execFileSync } from 'node:child_process';

const lateTurbofan = '--invocation-count-for-turbofan=60000';

/** For a process that plays many worlds. The sizes are in MB. */
const forLongRuns = [
  lateTurbofan,
  '--min-semi-space-size=64',
  '--max-semi-space-size=64',
  '--initial-old-space-size=512',
  '--no-flush-bytecode',
];

/** For a page that is closed after seconds, before most optimized code would have paid off. */
const forShortRuns = [
  lateTurbofan,
  '--invocation-count-for-maglev=4000',
  '--min-semi-space-size=16',
  '--initial-old-space-size=256',
];

export const longLivedPageFlag = `--js-flags=${forLongRuns.join(' ')}`;
export const shortLivedPageFlag = `--js-flags=${forShortRuns.join(' ')}`;

/** Returns the flags that this Node knows. Unlike Chromium, it refuses to start with others. */
export function nodeFlags() {
  const known = execFileSync(process.execPath, ['--v8-options'], { encoding: 'utf8' });
  return forLongRuns.filter((flag) => known.includes(`  ${flag.replaceAll(/\bno-|=.*/g, '')} (`));
}
