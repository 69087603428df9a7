/**
 * `kubarium replay`: replays a saved session. It prints the history's hash, the console's text, or
 * the output of a command that runs afterwards.
 */
import { runScriptToEnd } from '../run-to-end.ts';
import { sizeProblem } from '../../session/session-limits.ts';
import { timeResolution, type TraceSink } from '../../kernel/index.ts';
import { playParallel } from '../../worker/shards/play-parallel.ts';
import { openSession } from '../open-session.ts';
import { type World, worldByName } from '../../world/index.ts';
import { replay as replaySession } from '../../session/replay.ts';
import type { SessionFile } from '../../session/session-file.ts';
import { mainTerminal } from '../../world/inputs/input-handler.ts';
import { UsageError, numberFlag, textFlag, type ParsedArguments } from '../command.ts';
import { usages } from '../usages.ts';
import { descriptions } from '../descriptions.ts';
import { ScriptRunner } from '../script-runner.ts';
import { startThread } from '../threads.ts';

export async function run(args: ParsedArguments): Promise<number> {
  const [file, ...more] = args.positional;
  if (file === undefined || more.length > 0)
    throw new UsageError(`usage: kubarium ${usages.replay.usage}`);
  const session = await openSession(file);
  const until = numberFlag(args, 'until', session.until);
  const tooLong = sizeProblem({ ...session, until });
  if (tooLong !== undefined) throw new UsageError(`--until is too large: ${tooLong.detail}`);
  const workers = numberFlag(args, 'workers', 0);
  const machines = worldByName(session.world)?.machines.length ?? 0;
  if (!Number.isInteger(workers) || workers > machines) {
    throw new UsageError(
      `--workers must be a whole number up to ${machines}, the number of machines`,
    );
  }
  const command = textFlag(args, 'then');
  const isConsoleShown = args.flags['console'] === true;
  if (command !== undefined || isConsoleShown) {
    if (workers > 0) throw new UsageError('--workers cannot be used with --console or --then');
    return replayAndInspect(session, until, { command, isConsoleShown });
  }
  const hash =
    workers === 0
      ? inline(session, until)
      : await playParallel(session, until, workers, startThread);
  const seconds = (until / 1000).toFixed(1);
  console.log(
    `${session.world}, seed ${session.seed}: ${session.inputs.length} inputs, ${seconds} s`,
  );
  console.log(hash);
  return 0;
}

function inline(session: SessionFile, until: number): string {
  return replayed(session, until).hash;
}

function replayed(session: SessionFile, until: number, sink?: TraceSink): World {
  const world = replaySession(session, until, {
    descriptions,
    ...(sink === undefined ? {} : { sink }),
  });
  if (world === undefined) throw new UsageError(`unknown world "${session.world}"`, 1);
  return world;
}

interface InspectOptions {
  readonly command: string | undefined;
  readonly isConsoleShown: boolean;
}

/**
 * Replays a session, prints the console and runs a command if asked to, and returns the exit code.
 */
function replayAndInspect(session: SessionFile, until: number, options: InspectOptions): number {
  const runs = session.inputs.map(({ input }) => (input.type === 'script' ? input.run : 0));
  const scripts = new ScriptRunner(
    (input) => world.enter({ at: world.now + timeResolution, input }),
    runs.reduce((highest, run) => Math.max(highest, run), 0),
  );
  let text = '';
  const world = replayed(session, until, (entry) => {
    const { record } = entry;
    if (record.type === 'terminal' && record['terminal'] === mainTerminal) text += record['text'];
    scripts.handleEntry(entry);
  });
  if (options.isConsoleShown) process.stdout.write(text.endsWith('\n') ? text : `${text}\n`);
  if (options.command === undefined) return 0;
  let code: number | undefined;
  scripts.start(options.command, undefined, {
    printed: (stream, output) => void process[stream].write(output),
    ended: (result) => {
      code = result;
    },
  });
  runScriptToEnd(world, () => code !== undefined);
  return code ?? 1;
}
