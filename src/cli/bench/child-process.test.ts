import { expect, test } from 'vitest';
import { runJob, runSideBySide } from './child-process.ts';

/** These benchmarks need a POSIX shell. */
const lacksShell = process.platform === 'win32';

const job = (source: string) => ({ args: ['-e', source], expected: /^done$/m });

test.skipIf(lacksShell)(
  'jobs that run side by side each return their output and CPU time',
  async () => {
    const results = await runSideBySide([
      job('console.log("a\\ndone")'),
      { ...job('process.stdin.pipe(process.stdout)'), stdin: 'done' },
    ]);
    expect(results.map(({ stdout }) => stdout)).toEqual(['a\ndone\n', 'done']);
    for (const { cpuSeconds } of results) expect(cpuSeconds).toBeGreaterThan(0);
  },
);

test.skipIf(lacksShell)('a job that fails, or has not done its work, gives no figure', async () => {
  await expect(runJob(job('console.log("done"); process.exit(3)'))).rejects.toThrow(
    'exited with 3',
  );
  await expect(runJob(job('console.log("half")'))).rejects.toThrow('did not print');
});
