/**
 * Measures the CPU time of whole `kubarium` commands, beside those of a baseline. Only `run`,
 * `replay` and `bench --only boot` are used, so that any release can be the baseline.
 */
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { SessionFile } from '../../session/session-file.ts';
import {
  type JobResult,
  type NodeJob,
  builtFolder,
  runInTurn,
  runSideBySide,
  withTemporaryFolder,
} from './child-process.ts';
import { hourScript } from './hour-script.ts';
import { type Measurement, compare, measurement, repeat } from './measure.ts';
import type { BenchOptions } from './options.ts';
import { fleetOf } from './large-worlds.ts';

/** A build of the command. */
interface Build {
  readonly isBaseline: boolean;
  /** A file name for this build's session. */
  readonly session: string;
  job(args: readonly string[], stdin: string, expected: RegExp): NodeJob;
}

type Rows = Promise<readonly Measurement[]>;
type Measure = (builds: readonly Build[], firstRunSeconds: number) => Rows;

const getNodes = (build: Build): NodeJob =>
  build.job(['run'], 'kubectl get nodes', /^worker-2 +Ready/m);

/** Calls `measure` with our build and the baseline's, after a first run that makes the snapshot. */
function withBuilds(baseline: string | undefined, measure: Measure): Rows {
  return withTemporaryFolder(async (folder) => {
    const roots = [path.dirname(builtFolder), ...(baseline === undefined ? [] : [baseline])];
    const builds = roots.map((root, i): Build => ({
      isBaseline: i > 0,
      session: path.join(folder, `session-${i}.json`),
      job: (args, stdin, expected) => ({
        args: [path.join(root, 'bin/kubarium.js'), ...args],
        env: { XDG_CACHE_HOME: folder },
        stdin,
        expected,
      }),
    }));
    const [first] = await runInTurn(builds.map(getNodes));
    return measure(builds, first?.cpuSeconds ?? NaN);
  });
}

/** Returns the CPU seconds of each job in each run. */
const cpuSamples = (runs: number, jobs: readonly NodeJob[]) =>
  repeat(runs, async () => (await runSideBySide(jobs)).map(({ cpuSeconds }) => cpuSeconds));

const againstBaseline = { other: 'baseline', unit: 'CPU s', aim: '<= 1.1' };

export const measureStartUp = ({ baseline, runs }: BenchOptions): Rows =>
  withBuilds(baseline, async (builds, firstRunSeconds) => [
    ...compare(
      { ...againstBaseline, name: 'run of one command' },
      await cpuSamples(runs, builds.map(getNodes)),
    ),
    measurement('first run, which makes the snapshot', firstRunSeconds, 'CPU s'),
  ]);

/** Runs each build's own benchmark of a boot. It reports real time, so the builds take turns. */
export const compareBoot = ({ baseline, runs }: BenchOptions): Rows =>
  withBuilds(baseline, async (builds) => {
    const jobs = builds.map((build) =>
      build.job(['bench', '--only', 'boot', '--json'], '', /boots/),
    );
    const msIn = ({ stdout }: JobResult): number =>
      (JSON.parse(stdout) as { figures: Measurement[] }).figures[0]?.value ?? NaN;
    const samples = await repeat(runs, async () => (await runInTurn(jobs)).map(msIn));
    return compare({ ...againstBaseline, name: 'world boots', unit: 'ms' }, samples);
  });

/** Each build replays the session that it has saved, so neither has to migrate it. */
export const measureReplay = ({ baseline, runs, minutes }: BenchOptions): Rows =>
  withBuilds(baseline, async (builds) => {
    const script = `${hourScript(minutes)}echo finished\n`;
    await runSideBySide(
      builds.map((build) => build.job(['run', '--save', build.session], script, /^finished$/m)),
    );
    const replays = builds.map((build) =>
      build.job(['replay', build.session], '', recordedHashOf(build.session)),
    );
    const name = `replay of ${minutes} min`;
    return compare({ ...againstBaseline, name }, await cpuSamples(runs, replays));
  });

/** Returns a pattern for the hash that a complete replay prints. */
function recordedHashOf(file: string): RegExp {
  const { record: savedState } = JSON.parse(readFileSync(file, 'utf8')) as SessionFile;
  return new RegExp(`^${savedState?.mark.hash}$`, 'm');
}

export const measureIdleNight = ({ baseline, runs, minutes }: BenchOptions): Rows =>
  withBuilds(baseline, async (builds) => {
    const script = `sleep ${minutes * 8 * 60} && kubectl get nodes | grep -c ' Ready '`;
    const jobs = builds.map((build) => build.job(['run'], script, /^3\n$/));
    const name = `${Number(((minutes * 8) / 60).toFixed(1))} idle hours`;
    return compare({ ...againstBaseline, name }, await cpuSamples(runs, jobs));
  });

/** Returns a job that boots a world, and runs it until a Deployment's Pods are all Ready. */
function podsJob(build: Build, world: string, pods: number): NodeJob {
  const script = [
    `kubectl create deployment web --image=nginx:1.16.1 --replicas=${pods}`,
    'kubectl rollout status deployment/web > /dev/null',
    "kubectl get deployment web -o jsonpath='{.status.readyReplicas}'",
  ].join('\n');
  return build.job(['run', '--world', world], script, new RegExp(`\n${pods}$`));
}

/** A baseline without hollow nodes runs real machines. */
export const measureFleet = ({ baseline, runs, pods = 1_000, nodes }: BenchOptions): Rows =>
  withBuilds(baseline, async (builds) => {
    const fleet = fleetOf(nodes);
    const other = existsSync(`${baseline}/src/programs/hollow-nodes`) ? fleet : `nodes-${nodes}`;
    const jobs = builds.map((build) => podsJob(build, build.isBaseline ? other : fleet, pods));
    const name = `boot ${fleet}, ${pods} Pods`;
    return compare(
      { ...againstBaseline, name, other: `baseline's ${other}` },
      await cpuSamples(runs, jobs),
    );
  });

/** Compares the cost of a Pod with that in a cluster of a tenth of the size. Both include the boot. */
export const measureLargeFleet = ({ runs, pods = 1_000, nodes }: BenchOptions): Rows =>
  withBuilds(undefined, async (builds) => {
    const [small, large] = [fleetOf(nodes), fleetOf(nodes * 10)];
    const jobs = builds.flatMap((own) => [
      podsJob(own, large, pods * 10),
      podsJob(own, small, pods),
    ]);
    const samples = await cpuSamples(runs, jobs);
    const name = `boot ${large}, ${pods * 10} Pods`;
    return compare(
      { name, other: `${pods} on ${small}`, unit: 'CPU ms/Pod', aim: '<= 1.5' },
      samples.map(([a = NaN, b = NaN]) => [(a * 1_000) / (pods * 10), (b * 1_000) / pods]),
    );
  });
