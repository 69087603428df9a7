/** Migrates a saved session synchronously, for the command line. */
import { worldByName } from '../../world/without-kubectl.ts';
import type { SessionFile } from '../../session/session-file.ts';
import { type EngineOptions, unlimited } from '../engine.ts';
import { inputsOf } from '../../session/timeline-entry.ts';
import { dependsOnHistory } from '../../session/migration/depends-on-history.ts';
import { replayHistory } from '../../session/migration/replay-history.ts';
import { inlineDriver } from './inline-driver.ts';

/** Returns the session with the choices and adapted inputs that this release needs to replay it. */
export function migrateSession(
  session: SessionFile,
  descriptions?: EngineOptions['descriptions'],
): SessionFile {
  const definition = worldByName(session.world);
  const { record, book: kept = record?.book, seed, epoch, inputs } = session;
  const until = Math.max(inputs.at(-1)?.at ?? 0, record?.mark.at ?? 0);
  const isPlain = kept === undefined && record === undefined && !inputs.some(dependsOnHistory);
  if (definition === undefined || isPlain) return session;
  const past = {
    definition,
    seed,
    epoch,
    inputs,
    book: kept,
    ...(descriptions && { descriptions }),
  };
  const driver = inlineDriver(past, () => unlimited);
  for (const replay = replayHistory(driver, until, record?.mark); ;) {
    const { done, value } = replay.next();
    if (done !== true) continue;
    const { book: _, ...plain } = session;
    const migrated = { ...plain, inputs: inputsOf(value.inputs) };
    return value.book === undefined ? migrated : { ...migrated, book: value.book };
  }
}
