/** Opens a history that another release saved: replays it, restores what is missing, and compares. */
import type { Pod } from '../../api/types.gen.ts';
import { type Ms, minute } from '../../kernel/index.ts';
import type { SessionDifference } from '../../lib/session-difference.ts';
import type { SessionRecord } from '../session-file.ts';
import { inputsOf, nextInputTime, type TimelineEntry } from '../timeline-entry.ts';
import { correctedDifferences, correctionsFor } from './corrections.ts';
import { dependsOnHistory } from './depends-on-history.ts';
import {
  type ReplayDriver,
  type ReplayedHistory,
  type ReplayEngine,
  goTo,
} from './replay-engine.ts';
import { replayHistory } from './replay-history.ts';
import { restoreInputs } from './restore-inputs.ts';
import { differencesFrom, usersManifests } from './session-record.ts';

/** The simulated time that restored objects get to appear. */
const restoreTimeoutMs: Ms = 2 * minute;

export interface MigratedHistory<Engine> extends ReplayedHistory<Engine> {
  readonly differences: readonly SessionDifference[];
  /** Whether inputs were added at the end, to restore objects or files. */
  readonly isRestored: boolean;
}

/** Whether a history must be replayed to find out how it differs in this release. */
export const mayDiffer = (inputs: readonly TimelineEntry[], record?: SessionRecord): boolean =>
  record !== undefined ||
  inputsOf(inputs).some(dependsOnHistory) ||
  correctionsFor(inputs).length > 0;

/** Returns the time up to which a migration replays. */
export const endOfHistory = (inputs: readonly TimelineEntry[], record?: SessionRecord): Ms =>
  Math.max(inputs.at(-1)?.at ?? 0, record?.mark.at ?? 0);

/** Migrates a history. Each `next` advances by one slice, and yields the time reached. */
export function* migrateHistory<Engine extends ReplayEngine>(
  driver: ReplayDriver<Engine>,
  record: SessionRecord | undefined,
): Generator<Ms, MigratedHistory<Engine>> {
  const until = endOfHistory(driver.inputs, record);
  const replayed = { ...(yield* replayHistory(driver, until, record)), isRestored: false };
  const { engine, inputs, unassigned } = replayed;
  if (replayed.isUnchanged) return { ...replayed, differences: [] };
  const pods = [...engine.observer.cluster.of<Pod>('Pod').values()];
  const corrected = correctedDifferences(correctionsFor(inputs, record?.revision), pods);
  if (record === undefined) {
    const lost = unassigned.map((word) => ({ what: 'unassigned', word }) as const);
    return { ...replayed, differences: [...lost, ...corrected] };
  }
  const differences = differencesFrom(record, engine, inputs);
  const restoring =
    record.end === undefined ? [] : restoreInputs(record.end, usersManifests(engine), differences);
  if (restoring.length === 0) return { ...replayed, differences: [...differences, ...corrected] };
  const at = nextInputTime(engine.now);
  const extended = [...inputs, ...restoring.map((input) => ({ at, input }))];
  engine.setInputs(extended);
  yield* goTo(driver, engine, at + restoreTimeoutMs);
  const left = differencesFrom(record, engine, inputs);
  const stillMissing = new Set(missingIn(left));
  const restored = missingIn(differences)
    .filter((object) => !stillMissing.has(object))
    .map((object) => ({ what: 'restored', object }) as const);
  const all = [...left, ...corrected, ...restored];
  return { ...replayed, inputs: extended, differences: all, isRestored: true };
}

const missingIn = (differences: readonly SessionDifference[]): string[] =>
  differences.flatMap((one) => (one.what === 'missing' ? one.object : []));
