/** Migrates a saved branch to this release, the first time that it is shown. */
import type { Ms } from '../../kernel/index.ts';
import type { InlineEngine, EngineOptions } from '../engine.ts';
import type { AdvanceOptions } from '../playback/advance-in-slices.ts';
import type { BranchState } from '../playback/timeline.ts';
import { type MigratedHistory, migrateHistory } from '../../session/migration/migrate-history.ts';
import { buildSessionRecord, simulationRevision } from '../../session/migration/session-record.ts';
import { inlineDriver } from './inline-driver.ts';

/**
 * Returns undefined if the migration was cancelled.
 * @param onProgress receives the time that the replay has reached.
 */
export async function migrateBranch(
  branch: BranchState,
  past: EngineOptions,
  options: AdvanceOptions,
  onProgress: (now: Ms) => void,
): Promise<MigratedHistory<InlineEngine> | undefined> {
  const { record, inputs } = branch;
  const driver = inlineDriver(past, options.limits);
  const migration = migrateHistory(driver, record);
  let step = migration.next();
  for (; step.done !== true; step = migration.next()) {
    onProgress(step.value);
    await options.yieldToEvents();
    if (!options.isWanted()) return undefined;
  }
  const migrated = step.value;
  const { engine } = migrated;
  const mark = await engine.mark();
  inputs.splice(0, inputs.length, ...migrated.inputs);
  branch.needsMigration = false;
  branch.book = migrated.book;
  // Corrections are reported only once.
  if (record !== undefined) branch.record = { ...record, revision: simulationRevision };
  // With a record of this release, the next opening is one replay and finds no differences.
  if (record !== undefined && !migrated.isUnchanged && mark && engine.outcomes.isIdle)
    branch.record = buildSessionRecord(engine, inputs, mark);
  if (migrated.isRestored) branch.until = Math.max(branch.until, engine.now);
  return migrated;
}
