/** Migrates a saved branch to this release, the first time that it is shown. */
import type { Ms } from '../../kernel/index.ts';
import type { InlineEngine, EngineOptions } from '../engine.ts';
import type { AdvanceOptions } from '../playback/advance-in-slices.ts';
import type { BranchState } from '../playback/timeline.ts';
import { type MigratedHistory, migrateHistory } from '../../session/migration/migrate-history.ts';
import { buildSavedState } from '../../session/migration/saved-state.ts';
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
  const { record: savedState, inputs } = branch;
  const driver = inlineDriver(past, options.limits);
  const migration = migrateHistory(driver, savedState);
  let step = migration.next();
  for (; step.done !== true; step = migration.next()) {
    onProgress(step.value);
    await options.yieldToEvents();
    if (!options.isWanted()) return undefined;
  }
  const migrated = step.value;
  const { engine } = migrated;
  inputs.splice(0, inputs.length, ...migrated.inputs);
  branch.needsMigration = false;
  branch.book = migrated.book;
  // With a record of this release, the next opening is one replay and finds no differences.
  branch.record = buildSavedState(engine, inputs, { at: engine.now, hash: engine.world.hash });
  if (migrated.isRestored) branch.until = Math.max(branch.until, engine.now);
  return migrated;
}
