/** The outcome of a session whose state was recorded by a script in the simulated shell. */
import { descriptions } from '../../src/cli/descriptions.ts';
import { runScriptToEnd } from '../../src/cli/run-to-end.ts';
import { lastRunIn, ScriptRunner } from '../../src/cli/script-runner.ts';
import { timeResolution } from '../../src/kernel/index.ts';
import { replay } from '../../src/session/replay.ts';
import type { SessionFile } from '../../src/session/session-file.ts';
import { CommandLog } from '../../tools/sessions/command-log.ts';
import { readState, type SessionOutcome } from '../../tools/sessions/outcome.ts';

export interface PrintedOutcome extends Pick<SessionOutcome, 'commands' | 'objects'> {
  /** The lines that the script printed after the objects. */
  readonly lines: readonly string[];
}

export function readPrinted(text: string): Omit<PrintedOutcome, 'commands'> {
  const { objects } = readState(text);
  return { objects, lines: text.split('\n').slice(objects.length) };
}

/** Replays a session, and runs a script one simulated minute after its end. */
export function printedOutcomeOf(session: SessionFile, script: string): PrintedOutcome {
  const log = new CommandLog(session);
  const scripts = new ScriptRunner(
    (input) => world?.enter({ at: world.now + timeResolution, input }),
    lastRunIn(session.inputs),
  );
  const world = replay(session, session.until + 60_000, {
    descriptions,
    sink: (entry) => {
      log.take(entry);
      scripts.handleEntry(entry);
    },
  });
  if (world === undefined) throw new Error(`there is no world named ${session.world}`);
  let output = '';
  let hasEnded = false;
  scripts.start(script, undefined, {
    printed: (stream, text) => {
      if (stream === 'stdout') output += text;
    },
    ended: () => (hasEnded = true),
  });
  runScriptToEnd(world, () => hasEnded);
  return { commands: log.lines, ...readPrinted(output) };
}
