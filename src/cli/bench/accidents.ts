/** Measures the speed of the simulation while a runaway workload runs. */
import path from 'node:path';
import { builtFolder, runJob } from './child-process.ts';
import { type Measurement, measurement, median, repeat } from './measure.ts';
import type { BenchOptions } from './options.ts';
import type { AccidentFigures } from './process-figures.ts';

const deploy = (image: string, replicas: number, command: string): string =>
  `kubectl create deployment a --image=${image} --replicas=${replicas} -- ${command}`;

const accidents: Readonly<Record<string, string>> = {
  'fork loop': deploy('busybox', 1, `sh -c 'while true; do sleep 1000 & done'`),
  'fork bomb in bash': deploy('nginx', 1, `bash -c 'f() { f | f & }; f; sleep 1000'`),
  'log flood of Node.js': deploy(
    'node:24-alpine',
    3,
    `node -e 'setInterval(() => console.log("waiting", new Date()))'`,
  ),
  'log flood of a shell': deploy('busybox', 3, `sh -c 'while true; do date; done'`),
  'counting loop, 10 replicas': deploy('busybox', 10, `sh -c 'while true; do i=$((i+1)); done'`),
};

const seconds = 60;

export async function measureAccidents({ runs }: BenchOptions): Promise<readonly Measurement[]> {
  const rows: Measurement[] = [];
  for (const [name, script] of Object.entries(accidents)) {
    const args = [path.join(builtFolder, 'bench-accident.js'), script, `${seconds}`];
    const speeds = await repeat(runs, async () => {
      // An accident that no note names has not happened.
      const { stdout } = await runJob({ args, expected: /"notes":\["/ });
      return (JSON.parse(stdout) as AccidentFigures).speed;
    });
    rows.push(measurement(name, median(speeds), 's/CPU s', '>= 1'));
  }
  return rows;
}
