/** `kubarium chaos`: runs random commands and faults on a cluster, and checks its invariants. */
import { parseDurationMs } from '../../shell/command.ts';
import { type ChaosOptions, runChaos } from '../../verify/chaos/chaos.ts';
import { cloudSetUpMs } from '../../verify/chaos/cloud.ts';
import type { Input } from '../../world/index.ts';
import { formatViolation } from '../../verify/invariants/index.ts';
import { UsageError, textFlag, type ParsedArguments } from '../command.ts';
import { usages } from '../usages.ts';
import { announceWorld, worldOf } from '../open-world.ts';
import { SaveFile } from '../save-file.ts';
import { defaultEpoch } from '../../world/definition.ts';

export async function run(args: ParsedArguments): Promise<number> {
  if (args.positional.length > 0) throw new UsageError(`usage: kubarium ${usages.chaos.usage}`);
  const asked = textFlag(args, 'for') ?? '10m';
  const forMs = parseDurationMs(asked);
  if (forMs === undefined) throw new UsageError(`--for must be a duration, not "${asked}"`);
  const { definition, seed } = worldOf(args);
  announceWorld({ definition, seed });
  const withFaults = args.flags['calm'] !== true;
  const withHolds = args.flags['holds'] === true;
  const options = {
    definition,
    seed,
    epoch: defaultEpoch,
    forMs,
    withFaults,
    withHolds,
    isSwarm: true,
  };
  if (textFlag(args, 'seeds') !== undefined) return sweep(args, options);
  const calmAt = definition.openAt + (definition.isCloud ? cloudSetUpMs : 0) + forMs;
  const { violations, hash, session, unsettled, world } = runChaos({
    ...options,
    sink: ({ at, record }) => {
      if (record.type === 'fault' && at < calmAt) logAt(at, String(record['what']));
    },
    entered: ({ at, input }) => {
      if (input.type === 'script' && at < calmAt) logAt(at, `$ ${describeScript(input)}`);
    },
  });
  console.log(`${clock(calmAt)}  all faults are undone`);
  for (const violation of violations) console.log(`\n${formatViolation(violation)}`);
  for (const what of unsettled) console.log(`not recovered: ${what}`);
  const isHealthy = violations.length + unsettled.length === 0;
  console.log(
    `${clock(world.now)}  ${isHealthy ? 'the cluster is healthy' : 'the cluster is unhealthy'}`,
  );
  const file = textFlag(args, 'save');
  if (file !== undefined) await new SaveFile(file).finish(session);
  console.log(hash);
  return isHealthy ? 0 : 1;
}

/** After an outage, a reflector in backoff may need about this long to catch up. */
const calmMs = 100_000;

/** Runs consecutive seeds, and prints one line for each. */
function sweep(args: ParsedArguments, options: ChaosOptions): number {
  const asked = textFlag(args, 'seeds') ?? '';
  if (!/^[1-9]\d*$/.test(asked))
    throw new UsageError(`--seeds must be a positive whole number, not "${asked}"`);
  if (textFlag(args, 'save') !== undefined)
    throw new UsageError('--save cannot be used with --seeds');
  const count = Number(asked);
  let passed = 0;
  for (let seed = options.seed; seed < options.seed + count; seed++) {
    const wrong = findFailures({ ...options, seed, calmMs });
    console.log(`seed ${seed}: ${wrong[0] ?? 'the cluster is healthy'}`);
    if (wrong.length === 0) passed += 1;
  }
  console.log(`${passed} of ${count} passed`);
  return passed === count ? 0 : 1;
}

/** Returns the failures of one run. An exception counts as one, so that later seeds still run. */
function findFailures(options: ChaosOptions): string[] {
  try {
    const { violations, unsettled } = runChaos(options);
    return [...violations.map(({ invariant, what }) => `${invariant}: ${what}`), ...unsettled];
  } catch (problem) {
    return [`the simulation crashed: ${String(problem)}`];
  }
}

/** Formats a simulated time as minutes, seconds and tenths: `07:05.2`. */
function clock(ms: number): string {
  const seconds = (ms / 1000) % 60;
  return `${String(Math.floor(ms / 60_000)).padStart(2, '0')}:${seconds.toFixed(1).padStart(4, '0')}`;
}

const logAt = (at: number, what: string): void => console.log(`${clock(at)}  ${what}`);

/** Returns a command, with the kind and name of the manifest on its standard input. */
function describeScript({ script, stdin = '' }: Input & { type: 'script' }): string {
  const [, kind, name] = /^kind: (?!Service)(\w+)\nmetadata: \{name: ([^}]+)/m.exec(stdin) ?? [];
  return kind === undefined ? script : `${script}  # ${kind} ${name}`;
}
