/**
 * Migrates a saved session synchronously, for the command line. The caller chooses the engine, and
 * continues with the one that played the history, so that it need not play it again.
 */
import { worldByName } from '../../world/index.ts';
import type { SessionDifference } from '../../lib/session-difference.ts';
import type { Ms } from '../../kernel/index.ts';
import type { SessionFile } from '../../session/session-file.ts';
import type { AdvanceLimits, EngineOptions } from '../engine.ts';
import { inputsOf, mergeEntries, type TimelineEntry } from '../../session/timeline-entry.ts';
import {
  endOfHistory,
  mayDiffer,
  migrateHistory,
} from '../../session/migration/migrate-history.ts';
import type {
  ReplayDriver,
  ReplayedHistory,
  ReplayEngine,
} from '../../session/migration/replay-engine.ts';
import { replayHistory } from '../../session/migration/replay-history.ts';
import { finish } from '../../lib/work.ts';

export interface SynchronousEngine extends ReplayEngine {
  advance(until: Ms, limits: AdvanceLimits): boolean;
}

/** Returns a new engine at time 0. A migration may need several. */
export type OpenEngine<Engine> = (
  history: Pick<EngineOptions, 'definition' | 'seed' | 'epoch' | 'inputs' | 'book'>,
) => Engine;

export interface MigratedSession<Engine> {
  /** The session with the choices and adapted inputs that this release needs to replay it. */
  readonly session: SessionFile;
  /** An engine of that session, as far as the migration had to play it. */
  readonly engine: Engine;
  /** Whether the replay reached the recorded hash. Absent if the session has none. */
  readonly isHistorySame?: boolean;
}

/**
 * Migrates a session, and gives the engine its lesson's moves too. Nothing is restored from its record,
 * so a certificate cannot gain objects that way.
 */
export function migrateSession<Engine extends SynchronousEngine>(
  session: SessionFile,
  open: OpenEngine<Engine>,
): MigratedSession<Engine> {
  const driver = driverFor(session, mergeEntries(session.inputs, session.lesson?.moves), open);
  if (!needsMigration(session)) return { session, engine: driver.open(undefined) };
  const { record: savedState } = session;
  const replayed = finish(
    replayHistory(driver, endOfHistory(session.inputs, savedState), savedState),
  );
  return {
    session: withHistory(session, replayed),
    engine: replayed.engine,
    ...(savedState && { isHistorySame: replayed.isUnchanged }),
  };
}

/** Migrates a session as the page does: it also restores missing objects, and lists the differences. */
export function restoreSession<Engine extends SynchronousEngine>(
  session: SessionFile,
  open: OpenEngine<Engine>,
): MigratedSession<Engine> & { readonly differences: readonly SessionDifference[] } {
  const driver = driverFor(session, session.inputs, open);
  if (!needsMigration(session)) return { session, engine: driver.open(undefined), differences: [] };
  const migrated = finish(migrateHistory(driver, session.record));
  const { engine, differences } = migrated;
  const until = Math.max(session.until, migrated.isRestored ? engine.now : 0);
  return { session: { ...withHistory(session, migrated), until }, engine, differences };
}

const needsMigration = (session: SessionFile): boolean =>
  session.book !== undefined || mayDiffer(session);

function driverFor<Engine extends SynchronousEngine>(
  { world, seed, epoch, book }: SessionFile,
  inputs: readonly TimelineEntry[],
  open: OpenEngine<Engine>,
): ReplayDriver<Engine> {
  const definition = worldByName(world);
  if (definition === undefined) throw new Error(`unknown world ${world}`);
  const unlimited = { stopsAtInterest: false, isOver: () => false };
  return {
    inputs,
    book,
    open: (choices) => open({ definition, seed, epoch, inputs, book: choices }),
    advance: (engine, until) => engine.advance(until, unlimited),
  };
}

function withHistory(
  { book: _, ...session }: SessionFile,
  { inputs, book }: Pick<ReplayedHistory<unknown>, 'inputs' | 'book'>,
): SessionFile {
  return { ...session, inputs: inputsOf(inputs), ...(book === undefined ? {} : { book }) };
}
