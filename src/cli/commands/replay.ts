/**
 * `kubarium replay`: a saved history once more. Its hash proves that it is the same; a command that
 * is run after it, or the console's text, shows what was done in it.
 */
import { timeResolution, type TraceSink } from '../../kernel/index.ts';
import { playParallel } from '../../worker/shards/play-parallel.ts';
import { migrateSession } from '../../worker/sessions/migrate-session.ts';
import { type World, worldByName } from '../../world/index.ts';
import { replay as replaySession } from '../../session/replay.ts';
import type { SessionFile } from '../../session/session-file.ts';
import { mainTerminal } from '../../world/inputs/input-handler.ts';
import { UsageError, numberFlag, textFlag, type ParsedArguments } from '../command.ts';
import { usages } from '../usages.ts';
import { descriptions } from '../descriptions.ts';
import { readSessionFile } from '../open-world.ts';
import { Scripts } from '../scripts.ts';
import { startThread } from '../threads.ts';

export async function run(words: ParsedArguments): Promise<number> {
  const [file, ...more] = words.positional;
  if (file === undefined || more.length > 0)
    throw new UsageError(`usage: kubarium ${usages.replay.usage}`);
  const session = migrateSession(await readSessionFile(file), descriptions);
  const until = numberFlag(words, 'until', session.until);
  const workers = numberFlag(words, 'workers', 0);
  const machines = worldByName(session.world)?.machines.length ?? 0;
  if (!Number.isInteger(workers) || workers > machines) {
    throw new UsageError(
      `--workers must be a whole number up to ${machines}, the world's machines`,
    );
  }
  const command = textFlag(words, 'then');
  const isConsoleShown = words.flags['console'] === true;
  if (command !== undefined || isConsoleShown) {
    if (workers > 0) throw new UsageError('--workers is only for the hash: leave it out');
    return lookAfter(session, until, { command, isConsoleShown });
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
  if (world === undefined) throw new UsageError(`there is no world "${session.world}"`, 1);
  return world;
}

/** Simulated ms between two looks at whether the command has ended. */
const sliceMs = 100;

interface Look {
  readonly command: string | undefined;
  readonly isConsoleShown: boolean;
}

/** Prints what stands on the console at the end, and what a command says there; gives its code. */
function lookAfter(session: SessionFile, until: number, look: Look): number {
  const runs = session.inputs.map(({ input }) => (input.type === 'script' ? input.run : 0));
  const scripts = new Scripts(
    (input) => world.enter({ at: world.now + timeResolution, input }),
    runs.reduce((most, run) => Math.max(most, run), 0),
  );
  let text = '';
  const world = replayed(session, until, (entry) => {
    const { record } = entry;
    if (record.type === 'terminal' && record['terminal'] === mainTerminal) text += record['text'];
    scripts.take(entry);
  });
  if (look.isConsoleShown) process.stdout.write(text.endsWith('\n') ? text : `${text}\n`);
  if (look.command === undefined) return 0;
  let code: number | undefined;
  scripts.start(look.command, undefined, {
    printed: (stream, said) => void process[stream].write(said),
    ended: (result) => {
      code = result;
    },
  });
  while (code === undefined) world.runUntil(world.now + sliceMs);
  return code;
}
