/** Reads recorded sessions and their expected outcomes. */
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { HeadlessEngine } from '../../src/session/headless-engine.ts';
import {
  isSessionProblem,
  parseSession,
  type SessionFile,
} from '../../src/session/session-file.ts';
import { migrateSession, restoreSession } from '../../src/worker/sessions/migrate-session.ts';
import { outcomeOf, type SessionOutcome, readState } from '../../tools/sessions/outcome.ts';
import { type PrintedOutcome, printedOutcomeOf, readPrinted } from './printed-outcome.ts';
import { descriptions } from '../../src/cli/descriptions.ts';

type Outcome = SessionOutcome | PrintedOutcome;

/** The release folders. */
export const releases: readonly string[] = readdirSync(import.meta.dirname, { withFileTypes: true })
  .filter((entry) => entry.isDirectory())
  .map(({ name }) => name);

/** Returns the names of a release's recorded sessions. */
export const sessionsOf = (release: string): string[] =>
  readdirSync(join(import.meta.dirname, release)).flatMap(
    (file) => /^(.*)\.state\.txt$/.exec(file)?.[1] ?? [],
  );

export interface RecordedSession {
  readonly session: SessionFile;
  readonly outcome: Outcome;
  /** Replays a session, and returns its outcome in the form of the recorded one. */
  readonly play: (session: SessionFile) => Outcome;
}

/** A command of several lines, whose later lines are indented, is the session's one script. */
const readCommands = (text: string): string[] =>
  text
    .replace(/^(\d+) .*(\n {2}.*)+/m, '$1 script 1')
    .trimEnd()
    .split('\n');

export function readRecorded(release: string, name: string): RecordedSession {
  const stem = join(import.meta.dirname, release, name);
  const read = (end: string) => readFileSync(`${stem}.${end}`, 'utf8');
  const session = parseSession(read('json'));
  if (isSessionProblem(session)) throw new Error(session.detail);
  const commands = readCommands(read('commands.txt'));
  if (!existsSync(`${stem}.after.sh`))
    return { session, outcome: { commands, ...readState(read('state.txt')) }, play: outcomeOf };
  const script = readFileSync(join(import.meta.dirname, 'state.sh'), 'utf8') + read('after.sh');
  const outcome = { commands, ...readPrinted(read('state.txt') + read('after.txt')) };
  return { session, outcome, play: (played) => printedOutcomeOf(played, script) };
}

export const migrated = (session: SessionFile): SessionFile =>
  migrateSession(session, (history) => new HeadlessEngine(history)).session;

/** Returns a session as a release with another history finds it. */
export const withChangedHash = ({ record, ...session }: SessionFile): SessionFile => ({
  ...session,
  ...(record && { record: { ...record, mark: { ...record.mark, hash: 'changed' } } }),
});

/** Opens a session with a changed hash, as the page does. Its differences leave out the guessed ones. */
export function openInLaterRelease(session: SessionFile) {
  const opened = restoreSession(
    withChangedHash(session),
    (history) => new HeadlessEngine({ ...history, descriptions }),
  );
  return { ...opened, differences: opened.differences.filter(({ what }) => what !== 'corrected') };
}

/** Removes the details of an outcome that may differ between releases. */
export function comparable({ commands, objects, ...rest }: Outcome, typedIn: SessionFile): Outcome {
  const typed = JSON.stringify(typedIn.inputs);
  return {
    ...rest,
    // The exit code of a failed command may change in a later release.
    commands: commands.map((line) =>
      line.replace(/^0 /, 'succeeds: ').replace(/^[1-9]\d?\d? (?![A-Z]+ \/)/, 'fails: '),
    ),
    // A random suffix may differ, unless the user typed it.
    objects: objects
      // The cloud provider's own objects may change.
      .filter((line) => !line.includes(' nginx-gateway '))
      .map((line) =>
        line.replace(/(\S+-)([b-df-hj-np-tv-xz2-9]{5})(?= )/, (name, stem: string) =>
          typed.includes(name) ? name : `${stem}?????`,
        ),
      )
      .sort(),
  };
}
