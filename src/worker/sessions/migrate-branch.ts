/** Migrates a saved branch to this release, the first time that it is shown. */
import { type Ms, minute } from '../../kernel/index.ts';
import type { InlineEngine, EngineOptions } from '../engine.ts';
import { type AdvanceOptions, advanceInSlices } from '../playback/advance-in-slices.ts';
import { inputsOf, nextInputTime } from '../../session/timeline-entry.ts';
import type { SessionDifference, ReplayProgress } from '../protocol.ts';
import type { BranchState } from '../playback/timeline.ts';
import { restoreInputs } from '../../session/migration/restore-inputs.ts';
import { replayHistory, type ReplayedHistory } from '../../session/migration/replay-history.ts';
import { differencesFrom } from '../../session/migration/session-record.ts';
import { inlineDriver } from './inline-driver.ts';

/** The simulated time that restored objects get to appear. */
const restoreTimeoutMs: Ms = 2 * minute;

export interface MigratedBranch {
  /** An engine that has run to the last input. */
  readonly engine: InlineEngine;
  readonly differences: readonly SessionDifference[];
  /** Whether missing objects were recreated at the end. */
  readonly isRestored?: boolean;
}

/**
 * Returns undefined if the migration was cancelled.
 * @param onProgress receives the replay's progress.
 */
export async function migrateBranch(
  branch: BranchState,
  past: EngineOptions,
  options: AdvanceOptions,
  onProgress: (progress: ReplayProgress) => void,
): Promise<MigratedBranch | undefined> {
  const { record, inputs } = branch;
  const until = Math.max(inputs.at(-1)?.at ?? 0, record?.mark.at ?? 0);
  const driver = inlineDriver({ ...past, book: branch.book ?? record?.book }, options.limits);
  const replay = replayHistory(driver, until, record?.mark);
  let replayed: ReplayedHistory<InlineEngine> | undefined;
  while (replayed === undefined) {
    const next = replay.next();
    if (next.done === true) replayed = next.value;
    else {
      onProgress({ now: next.value, until });
      await options.yieldToEvents();
      if (!options.isWanted()) return undefined;
    }
  }
  const { engine, book, unassigned } = replayed;
  inputs.splice(0, inputs.length, ...replayed.inputs);
  branch.needsMigration = false;
  if (book === undefined) return { engine, differences: [] };
  branch.book = book;
  if (record === undefined) {
    return { engine, differences: unassigned.map((word) => ({ what: 'unassigned', word })) };
  }
  const differences = differencesFrom(record, engine, inputs);
  const restoring = record.end === undefined ? [] : restoreInputs(record.end, differences);
  if (restoring.length === 0) return { engine, differences };
  const at = nextInputTime(engine.now);
  inputs.push(...restoring.map((input) => ({ at, input })));
  engine.setInputs(inputs);
  const isRestored = await advanceInSlices(engine, at + restoreTimeoutMs, options);
  if (!isRestored) return undefined;
  branch.until = Math.max(branch.until, engine.now);
  const left = differencesFrom(record, engine, inputsOf(inputs.slice(0, -restoring.length)));
  return { engine, differences: left, isRestored };
}
