/** Migrates a saved branch to this release, the first time that it is shown. */
import { throwIfChunkLoadFailed } from '../deferred/chunk-failure.ts';
import type { InlineEngine, EngineOptions } from '../engine.ts';
import type { AdvanceOptions } from '../playback/advance-in-slices.ts';
import type { ReplayProgress } from '../protocol.ts';
import type { BranchState } from '../playback/timeline.ts';
import {
  type MigratedHistory,
  endOfHistory,
  migrateHistory,
} from '../../session/migration/migrate-history.ts';
import { simulationRevision } from '../../session/migration/session-record.ts';
import { inlineDriver } from './inline-driver.ts';

/**
 * Returns undefined if the migration was cancelled.
 * @param onProgress receives the replay's progress.
 */
export async function migrateBranch(
  branch: BranchState,
  past: EngineOptions,
  options: AdvanceOptions,
  onProgress: (progress: ReplayProgress) => void,
): Promise<MigratedHistory<InlineEngine> | undefined> {
  const { record, inputs } = branch;
  const until = endOfHistory(inputs, record);
  const driver = inlineDriver({ ...past, book: branch.book ?? record?.book }, options.limits);
  const migration = migrateHistory(driver, record);
  let step = migration.next();
  for (; step.done !== true; step = migration.next()) {
    throwIfChunkLoadFailed();
    onProgress({ now: Math.min(step.value, until), until });
    await options.yieldToEvents();
    if (!options.isWanted()) return undefined;
  }
  throwIfChunkLoadFailed();
  const migrated = step.value;
  inputs.splice(0, inputs.length, ...migrated.inputs);
  branch.needsMigration = false;
  branch.book = migrated.book ?? branch.book;
  // Corrections are reported only once.
  if (record !== undefined) branch.record = { ...record, revision: simulationRevision };
  if (migrated.isRestored) branch.until = Math.max(branch.until, migrated.engine.now);
  return migrated;
}
