/** `kubarium bench`: runs the benchmarks and compares them with their targets. */
import { measureAccessibility } from '../bench/accessibility.ts';
import { measureManyPodsStarting } from '../bench/many-pods.ts';
import { measureFirstPod } from '../bench/first-pod.ts';
import { measureFrames } from '../bench/frames.ts';
import { measureKernelEvents, measureChartSteps } from '../bench/kernel.ts';
import { bareStepMs, type Measurement } from '../bench/measure.ts';
import { measurePageLoads } from '../bench/page.ts';
import {
  fanOutInside,
  fanOutThroughBridge,
  requestsInside,
  requestsThroughBridge,
} from '../bench/requests.ts';
import { measureLessonChecks } from '../bench/lessons.ts';
import { measureLessonLinks } from '../bench/lesson-links.ts';
import { measureReopening } from '../bench/reopen.ts';
import { measureSeek } from '../bench/seek.ts';
import { measureSlowLaptop } from '../bench/slow-laptop.ts';
import { measureBoot, measureIdle, measureThousandPods } from '../bench/worlds.ts';
import { UsageError, numberFlag, textFlag, type ParsedArguments } from '../command.ts';

type Figures = Measurement | readonly Measurement[];
type Benchmark = (bareMs: number, args: ParsedArguments) => Figures | Promise<Figures>;

const benchmarks: Readonly<Record<string, Benchmark>> = {
  kernel: measureKernelEvents,
  machine: measureChartSteps,
  boot: measureBoot,
  idle: (bareMs) => [measureIdle(bareMs, 'three-nodes', 1_000), measureIdle(bareMs, 'ha', 500)],
  seek: measureSeek,
  pods: (bareMs, args) =>
    measureThousandPods(bareMs, numberFlag(args, 'pods', 1_000), numberFlag(args, 'nodes', 100)),
  'requests inside': requestsInside,
  'requests over HTTP': requestsThroughBridge,
  'fan-out inside': (bareMs, args) => fanOutInside(bareMs, watchersOf(args, 5_000)),
  'fan-out over HTTP': (bareMs, args) => fanOutThroughBridge(bareMs, watchersOf(args, 1_000)),
  frames: measureFrames,
  lessons: measureLessonChecks,
  page: (bareMs) => measurePageLoads('dist', bareMs),
  links: (bareMs) => measureLessonLinks('dist', bareMs),
  'first Pod': (bareMs) => measureFirstPod('dist', bareMs),
  axe: () => measureAccessibility('dist'),
  reopen: () => measureReopening('.'),
  crowd: () => measureManyPodsStarting('dist'),
  'slow laptop': () => measureSlowLaptop('dist'),
};

const watchersOf = (args: ParsedArguments, fallback: number): number =>
  numberFlag(args, 'watchers', fallback);

export async function run(args: ParsedArguments): Promise<number> {
  const only = textFlag(args, 'only') ?? '';
  const chosen = Object.entries(benchmarks).filter(([name]) => name.includes(only));
  if (chosen.length === 0) {
    throw new UsageError(
      `unknown benchmark "${only}"; available: ${Object.keys(benchmarks).join(', ')}`,
    );
  }
  const isJson = args.flags['json'] === true;
  const bareMs = bareStepMs();
  const figures: Measurement[] = [];
  if (!isJson) console.log(`baseline loop: ${formatNumber(1_000 / bareMs)} steps/s\n${heading}`);
  for (const [, benchmark] of chosen) {
    for (const figure of [await benchmark(bareMs, args)].flat()) {
      figures.push(figure);
      if (!isJson) console.log(row(figure));
    }
  }
  if (isJson) console.log(JSON.stringify({ bareStepsPerSecond: 1_000 / bareMs, figures }, null, 2));
  return 0;
}

const columns = (name: string, value: string, unit: string, aim: string, bare: string): string =>
  `${name.padEnd(36)}${value.padStart(12)} ${unit.padEnd(10)}${aim.padEnd(10)}${bare.padStart(14)}`;

const heading = columns('', 'median', '', 'target', 'baseline steps');

const row = ({ name, value, unit, aim, bareSteps }: Measurement): string =>
  columns(
    name,
    formatNumber(value),
    unit,
    aim ?? '',
    bareSteps === 0 ? '' : formatNumber(bareSteps),
  );

const formatNumber = (value: number): string =>
  value >= 100 || value === 0 ? Math.round(value).toLocaleString('en') : value.toPrecision(3);
