/** A recorded session, and what of it must come out again. */
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import {
  isSessionProblem,
  parseSession,
  type SessionFile,
} from '../../src/session/session-file.ts';
import { type Outcome, readState } from '../../tools/sessions/outcome.ts';

/** Folders of releases. */
export const releases: readonly string[] = readdirSync(import.meta.dirname, { withFileTypes: true })
  .filter((entry) => entry.isDirectory())
  .map(({ name }) => name);

/** What a release recorded, by name. */
export const sessionsOf = (release: string): string[] =>
  readdirSync(join(import.meta.dirname, release)).flatMap(
    (file) => /^(.*)\.state\.txt$/.exec(file)?.[1] ?? [],
  );

export interface Recorded {
  readonly session: SessionFile;
  readonly outcome: Outcome;
}

export function readRecorded(release: string, name: string): Recorded {
  const read = (end: string) =>
    readFileSync(join(import.meta.dirname, release, `${name}.${end}`), 'utf8');
  const session = parseSession(read('json'));
  if (isSessionProblem(session)) throw new Error(session.detail);
  const commands = read('commands.txt').trimEnd().split('\n');
  return { session, outcome: { commands, ...readState(read('state.txt')) } };
}

/** An outcome without what may differ. */
export function comparable({ commands, objects, ...rest }: Outcome, typedIn: SessionFile): Outcome {
  const typed = JSON.stringify(typedIn.inputs);
  return {
    ...rest,
    // Which way a command failed may be told better one day.
    commands: commands.map((line) =>
      line.replace(/^0 /, 'succeeds: ').replace(/^[1-9]\d?\d? (?![A-Z]+ \/)/, 'fails: '),
    ),
    // A suffix that chance gave, and that nobody typed, may be another one.
    objects: objects
      .map((line) =>
        line.replace(/(\S+-)([b-df-hj-np-tv-xz2-9]{5})(?= )/, (name, stem: string) =>
          typed.includes(name) ? name : `${stem}?????`,
        ),
      )
      .sort(),
  };
}
