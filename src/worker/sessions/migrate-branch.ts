/** Migrates a saved branch to this program: the first time that it is shown. */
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

/** Simulated: what was restored is there after so long, or does not come. */
const longest: Ms = 2 * minute;

export interface MigratedBranch {
  /** It has come to what was done last. */
  readonly engine: InlineEngine;
  readonly differences: readonly SessionDifference[];
  /** At its end things were made once more. */
  readonly isRestored?: boolean;
}

/**
 * Undefined when nobody wants it any more.
 * @param passed is told how far it has come.
 */
export async function migrateBranch(
  branch: BranchState,
  past: EngineOptions,
  going: AdvanceOptions,
  passed: (way: ReplayProgress) => void,
): Promise<MigratedBranch | undefined> {
  const { record, inputs } = branch;
  const until = Math.max(inputs.at(-1)?.at ?? 0, record?.mark.at ?? 0);
  const driver = inlineDriver({ ...past, book: branch.book ?? record?.book }, going.limits);
  const replay = replayHistory(driver, until, record?.mark);
  let replayed: ReplayedHistory<InlineEngine> | undefined;
  while (replayed === undefined) {
    const next = replay.next();
    if (next.done === true) replayed = next.value;
    else {
      passed({ now: next.value, until });
      await going.yieldToEvents();
      if (!going.isWanted()) return undefined;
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
  const again = record.end === undefined ? [] : restoreInputs(record.end, differences);
  if (again.length === 0) return { engine, differences };
  const at = nextInputTime(engine.now);
  inputs.push(...again.map((input) => ({ at, input })));
  engine.setInputs(inputs);
  const isRestored = await advanceInSlices(engine, at + longest, going);
  if (!isRestored) return undefined;
  branch.until = Math.max(branch.until, engine.now);
  const left = differencesFrom(record, engine, inputsOf(inputs.slice(0, -again.length)));
  return { engine, differences: left, isRestored };
}
