import { availableParallelism } from 'node:os';
import { defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { lessons } from './build/lessons.ts';
import { testV8Options } from './build/test-v8-options.ts';

/** Whole clusters that live for minutes. Vitest remembers what takes long, but not on a fresh clone. */
const long =
  /tests\/(lessons\/(gates|check)|sessions|world\/(chaos|ha)|parity|narration)|src\/worker\/(director|shards|playback\/lesson)/;

/** The check of all lessons keeps one worker busy for most of the run. */
const longest = /tests\/lessons\/lessons\.test/;

/** These simulate in Chromium or in child processes. They are about half of the work. */
const elsewhere = /tests\/(lessons\/lessons|transcripts\/transcripts|node\/cli)\.test/;

/**
 * Modules that Node loads itself, because the simulation runs faster that way than in Vitest's module
 * runner. Vitest cannot watch them, so this is only for `vitest run`.
 */
const nativeModules = process.argv.includes('run')
  ? [/\/src\/(?!(app|scene)\/)(?!.*\/src\/)(?!.*(\.test|\/testing)\.ts$).*\.ts$/]
  : [];

/** What takes long begins first: at the end every core has something to do. */
class LongestFirst extends BaseSequencer {
  /**
   * Of two shards, the first has the tests that simulate elsewhere. So on two cores only one of
   * Vitest's workers has to load and compile the simulation.
   */
  override async shard(files: TestSpecification[]): Promise<TestSpecification[]> {
    const { index, count } = this.ctx.config.shard ?? {};
    if (count !== 2) return super.shard(files);
    return files.filter(({ moduleId }) => elsewhere.test(moduleId) === (index === 1));
  }

  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    const rankOf = ({ moduleId }: TestSpecification): number =>
      longest.test(moduleId) ? 0 : long.test(moduleId) || elsewhere.test(moduleId) ? 1 : 2;
    return sorted.toSorted((a, b) => rankOf(a) - rankOf(b));
  }
}

/**
 * The simulation's tests have a config of their own, without the page's plugins: a small one answers
 * in seconds. `--project unit` does not even load the browser's.
 */
export default defineConfig({
  test: {
    // Kept in node_modules: only what changed is translated again.
    experimental: { fsModuleCache: true },
    sequence: { sequencer: LongestFirst },
    // Vitest leaves one core free, which of two is half.
    maxWorkers: Math.max(2, availableParallelism() - 1),
    projects: [
      {
        plugins: [lessons()],
        test: {
          name: 'unit',
          // Nothing is timed: this only ends what hangs, on the slowest computer.
          testTimeout: 180_000,
          hookTimeout: 180_000,
          environment: 'node',
          // A test that asserts nothing fails.
          expect: { requireAssertions: true },
          include: ['src/**/*.test.ts', 'tests/**/*.test.ts'],
          exclude: ['tests/browser/**', 'tests/e2e/**'],
          // A thousand modules are read once, not for each file. Worlds share nothing, and no test
          // changes a module.
          isolate: false,
          server: { deps: { external: nativeModules } },
          execArgv: [
            ...testV8Options(),
            '--import',
            new URL('tools/register-strip-types.mjs', import.meta.url).href,
          ],
        },
      },
      './vitest.browser.config.ts',
    ],
  },
});
