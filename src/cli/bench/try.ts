/** Measures a whole `kubarium try`, from the start of its process. */
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { messages } from '../../app/locales/en/try-command.ts';
import { exitCodes } from '../try/outcome.ts';
import { builtFolder, runJob, withTemporaryFolder } from './child-process.ts';
import { type Measurement, measurement, median, repeat } from './measure.ts';
import type { BenchOptions } from './options.ts';
import { shopManifest, shopServiceCount } from './try-application.ts';

async function timeRun(folder: string) {
  const manifest = path.join(folder, 'shop.yaml');
  writeFileSync(manifest, shopManifest());
  const flags = ['--json', '--lang', 'en', '--sessions', folder];
  const start = performance.now();
  const elapsed = (): number => (performance.now() - start) / 1_000;
  let untilFirst: number | undefined;
  const { cpuSeconds, stdout } = await runJob({
    args: [path.join(builtFolder, 'kubarium.js'), 'try', manifest, ...flags],
    exitCode: exitCodes.findings,
    expected: /"leftOut": \[\]/,
    onStderr(soFar) {
      if (soFar.includes(messages.found(''))) untilFirst ??= elapsed();
    },
  });
  const { findings, experiments } = JSON.parse(stdout) as Record<string, readonly unknown[]>;
  return {
    untilFirst: untilFirst ?? NaN,
    untilEnd: elapsed(),
    cpuSeconds,
    findings: findings?.length ?? NaN,
    experiments: experiments?.length ?? NaN,
  };
}

export async function measureTry({ runs }: BenchOptions): Promise<readonly Measurement[]> {
  const samples = await repeat(runs, () => withTemporaryFolder(timeRun));
  const row = (name: string, key: keyof (typeof samples)[number], unit: string, aim?: string) =>
    measurement(
      `try, ${shopServiceCount} services, ${name}`,
      median(samples.map((each) => each[key])),
      unit,
      aim,
    );
  return [
    row('first finding', 'untilFirst', 's', '<= 15'),
    row('whole test', 'untilEnd', 's', '<= 180'),
    row('CPU time', 'cpuSeconds', 'CPU s'),
    row('experiments', 'experiments', ''),
    row('findings', 'findings', ''),
  ];
}
