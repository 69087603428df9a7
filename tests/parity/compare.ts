/**
 * Runs a case's commands with our kubectl, and compares them with the real kubectl or its
 * recording.
 */
import type { CommandLine, ParityCase } from './cases.ts';
import { formatOutput } from './normalise.ts';
import { BridgedWorld, ConsoleWorld, type CommandOutput } from './worlds.ts';

export interface Comparison {
  readonly line: string;
  /** The start time, in simulated ms. */
  readonly at: number;
  readonly real: string;
  readonly ours: string;
}

interface TimedCommand {
  readonly line: string;
  readonly speed: number;
  readonly mostMs: number;
}

const withTiming = (line: CommandLine): TimedCommand =>
  typeof line === 'string' ? { line, speed: 1, mostMs: 30_000 } : { mostMs: 30_000, ...line };

function setUp(world: ConsoleWorld, state: ParityCase): void {
  for (const [name, text] of Object.entries(state.files ?? {})) world.file(name, text);
  world.script(state.setup);
  for (const fault of state.faults ?? []) world.enter({ type: 'fault', fault });
  world.run(state.settleMs);
}

/** Formats our output. On a later release it omits Kubarium's notes, which follow the real text. */
const formatOurs = ({ world }: ParityCase, output: CommandOutput): string =>
  formatOutput(
    world === undefined
      ? output
      : { ...output, stderr: output.stderr.replaceAll(/^kubarium: .*\n/gm, '') },
  );

const isReading = /^kubectl (get|describe|logs|events|top)/;

/** Runs the real kubectl and ours, each on its own cluster with the same setup. */
export async function compareLive(
  state: ParityCase,
  binary: string,
): Promise<readonly Comparison[]> {
  const real = await BridgedWorld.start(binary, state.world);
  const ours = new ConsoleWorld(state.world);
  setUp(real, state);
  setUp(ours, state);
  const compared: Comparison[] = [];
  const both = async (each: TimedCommand, at: number): Promise<Comparison> => {
    real.world.runUntil(at);
    ours.world.runUntil(at);
    const { line, speed, mostMs } = each;
    const printed = formatOutput(await real.real(line, speed, mostMs * speed));
    return { line, at, real: printed, ours: formatOurs(state, ours.script(line, mostMs * speed)) };
  };
  for (const line of state.commands) {
    const each = withTiming(line);
    // Both start at the same time, so that ages match.
    const now = Math.ceil(Math.max(real.world.now, ours.world.now)) + 2_000;
    const first = await both(each, now);
    // The two clusters drift in time, so only one may have seen a recent change. Retry later.
    const isNear = first.real !== first.ours && isReading.test(each.line);
    compared.push(isNear ? await both(each, now + 7_000) : first);
  }
  await real.stop();
  return compared;
}

/** Compares with a recording, which needs no real kubectl. */
export function compareRecorded(
  state: ParityCase,
  record: string,
  base: string,
): readonly Comparison[] {
  const ours = new ConsoleWorld(state.world);
  setUp(ours, state);
  const nextRecorded = readerOf(record);
  const nextOfBase = readerOf(base);
  return state.commands.map((line) => {
    const each = withTiming(line);
    const { at, text } = nextRecorded(each.line);
    const before = nextOfBase(each.line).text;
    if (at > ours.world.now) ours.world.runUntil(at);
    const printed = formatOurs(state, ours.script(each.line, each.mostMs * each.speed));
    return { line: each.line, at, real: text === unchanged ? before : text, ours: printed };
  });
}

interface RecordedCommand {
  readonly line: string;
  readonly at: number;
  readonly text: string;
}

const missing: RecordedCommand = { line: '', at: 0, text: 'not recorded: run with REWRITE=1\n' };

/** Stands for an output that is the same as in the base release's recording. */
const unchanged = '[unchanged]\n';

/** @param base the base release's recording of the same case, or ''. */
export function writeRecord(
  version: string,
  compared: readonly Comparison[],
  base: string,
): string {
  const nextOfBase = readerOf(base);
  const entries = compared.map(
    ({ line, at, real }) =>
      `@ ${at}\n$ ${line}\n${real === nextOfBase(line).text ? unchanged : real}`,
  );
  return `# What kubectl ${version} printed. Rewrite: REWRITE=1 npx vitest run tests/parity\n${entries.join('')}`;
}

/** Returns a function that finds a command's next output, since a command can occur several times. */
function readerOf(record: string): (line: string) => RecordedCommand {
  const recorded = readRecord(record);
  let next = 0;
  return (line) => {
    const found = recorded.findIndex((one, i) => i >= next && one.line === line);
    if (found >= 0) next = found + 1;
    return recorded[found] ?? missing;
  };
}

function readRecord(record: string): readonly RecordedCommand[] {
  const parts = record.split(/^@ (\d+)\n\$ (.*)\n/m).slice(1);
  const recorded: RecordedCommand[] = [];
  for (let i = 0; i + 2 < parts.length; i += 3) {
    const [at, line = '', text = ''] = parts.slice(i, i + 3);
    recorded.push({ line, at: Number(at), text });
  }
  return recorded;
}
