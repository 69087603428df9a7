/** Migrates a saved session synchronously, for the command line. */
import { worldByName } from '../../world/without-kubectl.ts';
import type { SessionDifference } from '../../lib/session-difference.ts';
import type { SessionFile } from '../../session/session-file.ts';
import { type EngineOptions, unlimited } from '../engine.ts';
import { inputsOf } from '../../session/timeline-entry.ts';
import {
  endOfHistory,
  mayDiffer,
  migrateHistory,
} from '../../session/migration/migrate-history.ts';
import { type ReplayedHistory, replayHistory } from '../../session/migration/replay-history.ts';
import { inlineDriver } from './inline-driver.ts';

type Descriptions = EngineOptions['descriptions'];

/**
 * Returns the session with the choices and adapted inputs that this release needs to replay it.
 * Nothing is restored from its record, so a certificate cannot gain objects that way.
 */
export function migrateSession(session: SessionFile, descriptions?: Descriptions): SessionFile {
  const driver = driverFor(session, descriptions);
  if (driver === undefined) return session;
  const { inputs, record } = session;
  return withHistory(
    session,
    finish(replayHistory(driver, endOfHistory(inputs, record), record?.mark)),
  );
}

/** Migrates a session as the page does: it also restores missing objects, and lists the differences. */
export function restoreSession(
  session: SessionFile,
  descriptions?: Descriptions,
): { readonly session: SessionFile; readonly differences: readonly SessionDifference[] } {
  const driver = driverFor(session, descriptions);
  if (driver === undefined) return { session, differences: [] };
  const migrated = finish(migrateHistory(driver, session.record));
  const until = Math.max(session.until, migrated.isRestored ? migrated.engine.now : 0);
  return {
    session: { ...withHistory(session, migrated), until },
    differences: migrated.differences,
  };
}

/** Returns undefined if the session needs no migration. */
function driverFor(session: SessionFile, descriptions: Descriptions) {
  const definition = worldByName(session.world);
  const { record, book = record?.book, seed, epoch, inputs } = session;
  if (definition === undefined || (book === undefined && !mayDiffer(inputs, record)))
    return undefined;
  const past = { definition, seed, epoch, inputs, book, ...(descriptions && { descriptions }) };
  return inlineDriver(past, () => unlimited);
}

function finish<Result>(steps: Generator<unknown, Result>): Result {
  for (;;) {
    const { done, value } = steps.next();
    if (done === true) return value;
  }
}

function withHistory(
  { book: _, ...session }: SessionFile,
  { inputs, book }: Pick<ReplayedHistory<unknown>, 'inputs' | 'book'>,
): SessionFile {
  return { ...session, inputs: inputsOf(inputs), ...(book === undefined ? {} : { book }) };
}
