/**
 * `kubarium replay`: replays a saved session. It prints the history's hash, the console's text, or
 * the output of a command that runs afterwards.
 */
import { runScriptToEnd } from '../run-to-end.ts';
import { sizeProblem } from '../../session/session-limits.ts';
import { type Ms, timeResolution } from '../../kernel/index.ts';
import { hashesInParallel, playParallel } from '../../worker/shards/play-parallel.ts';
import { openSession } from '../open-session.ts';
import { announceLongReplay, readSessionFile } from '../open-world.ts';
import { type Input, worldByName } from '../../world/index.ts';
import { HeadlessEngine, type HeadlessOptions } from '../../session/headless-engine.ts';
import type { SessionFile } from '../../session/session-file.ts';
import { ConsoleLog } from '../console-log.ts';
import { UsageError, numberFlag, textFlag, type ParsedArguments } from '../command.ts';
import { usages } from '../usages.ts';
import { descriptions } from '../descriptions.ts';
import { ScriptRunner } from '../script-runner.ts';
import { startThread } from '../threads.ts';
import { revisionInputs } from '../../session/revision-input.ts';
import { inNewCluster, offerNewCluster } from '../new-cluster.ts';

export async function run(args: ParsedArguments): Promise<number> {
  const [file, ...more] = args.positional;
  if (file === undefined || more.length > 0)
    throw new UsageError(`usage: kubarium ${usages.replay.usage}`);
  const saved = await readSessionFile(file);
  const wanted = numberFlag(args, 'until', saved.until);
  const tooLong = sizeProblem({ ...saved, until: wanted });
  if (tooLong !== undefined) throw new UsageError(`--until is too large: ${tooLong.detail}`);
  const workers = numberFlag(args, 'workers', 0);
  const machines = worldByName(saved.world)?.machines.length ?? 0;
  if (!Number.isInteger(workers) || workers > machines) {
    throw new UsageError(
      `--workers must be a whole number up to ${machines}, the number of machines`,
    );
  }
  const command = textFlag(args, 'then');
  const isConsoleShown = args.flags['console'] === true;
  const isInspected = command !== undefined || isConsoleShown;
  if (isInspected && workers > 0)
    throw new UsageError('--workers cannot be used with --console or --then');
  const isMoved = args.flags['new-cluster'] === true;
  if (isMoved && (command === undefined || isConsoleShown))
    throw new UsageError('--new-cluster needs --then, and cannot be used with --console');
  announceLongReplay(file, saved);
  if (isMoved && command !== undefined) {
    const moved = inNewCluster(saved, args.flags['until'] === undefined ? undefined : wanted);
    const { session, engine } = openSession(
      moved,
      (history) => new HeadlessEngine({ ...history, descriptions }),
    );
    return runAfter(session, session.until, engine, command);
  }
  const unchanged = workers > 0 ? await hashIfUnchanged(saved, wanted, workers) : undefined;
  if (unchanged !== undefined) return printHash(saved, wanted, unchanged);

  const { session, engine } = openSession(saved, (history) => new Replay(history, wanted));
  // A session with restored objects ends later.
  const until = numberFlag(args, 'until', session.until);
  if (workers > 0)
    return printHash(session, until, await playParallel(session, until, workers, startThread));
  const { hash, text } = engine.resultAt(until);
  if (!isInspected) return printHash(session, until, hash);
  if (isConsoleShown) process.stdout.write(text.endsWith('\n') ? text : `${text}\n`);
  return command === undefined ? 0 : runAfter(session, until, engine, command);
}

interface ReplayResult {
  readonly hash: string;
  /** The console's text. */
  readonly text: string;
}

/** An engine that notes its result at one time, because a migration may play further. */
class Replay extends HeadlessEngine {
  private readonly printed: ConsoleLog;
  private readonly notedAt: Ms;
  private noted: ReplayResult | undefined;

  constructor(history: HeadlessOptions, notedAt: Ms) {
    const printed = new ConsoleLog();
    super({
      ...history,
      descriptions,
      sink: (entry) => printed.take(entry),
    });
    this.printed = printed;
    this.notedAt = notedAt;
  }

  override advance(until: Ms): true {
    if (until >= this.notedAt) this.noted ??= this.playTo(this.notedAt);
    return super.advance(until);
  }

  /** @param until the noted time, or one that has not passed. */
  resultAt(until: Ms): ReplayResult {
    return (until === this.notedAt ? this.noted : undefined) ?? this.playTo(until);
  }

  private playTo(until: Ms): ReplayResult {
    super.advance(until);
    return { hash: this.world.hash, text: this.printed.text };
  }
}

/** Replays in several threads. Returns the hash at `until`, if the session needs no migration. */
async function hashIfUnchanged(session: SessionFile, until: Ms, workers: number) {
  const fingerprint = session.record?.mark;
  if (fingerprint === undefined) return undefined;
  const hashes = await hashesInParallel(session, [until, fingerprint.at], workers, startThread);
  return hashes.get(fingerprint.at) === fingerprint.hash ? hashes.get(until) : undefined;
}

function printHash({ world, seed, inputs }: SessionFile, until: Ms, hash: string): number {
  console.log(`${world}, seed ${seed}: ${inputs.length} inputs, ${(until / 1000).toFixed(1)} s`);
  console.log(hash);
  return 0;
}

/** Runs a command in the world as it is at `until`, and returns the exit code. */
function runAfter(
  session: SessionFile,
  until: Ms,
  played: HeadlessEngine,
  command: string,
): number {
  const { seed, epoch, inputs, book } = session;
  const { definition } = played;
  offerNewCluster(session);
  // A world cannot go back, so a time before the migration's end needs another one.
  const engine =
    played.now <= until
      ? played
      : new HeadlessEngine({ definition, seed, epoch, inputs, book, descriptions });
  engine.advance(until);
  const { world } = engine;
  const runs = inputs.map(({ input }) => (input.type === 'script' ? input.run : 0));
  const enter = (input: Input): void => world.enter({ at: world.now + timeResolution, input });
  revisionInputs({ book, inputs: inputs.filter(({ at }) => at <= until) }).forEach(enter);
  const scripts = new ScriptRunner(
    enter,
    runs.reduce((highest, run) => Math.max(highest, run), 0),
  );
  engine.onEntry = (entry) => scripts.handleEntry(entry);
  let code: number | undefined;
  scripts.start(command, undefined, {
    printed: (stream, output) => void process[stream].write(output),
    ended: (result) => {
      code = result;
    },
  });
  runScriptToEnd(world, () => code !== undefined);
  return code ?? 1;
}
