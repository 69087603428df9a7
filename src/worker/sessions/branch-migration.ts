/** Migrates a saved branch to this release before it is shown, and keeps the differences. */
import type { RecordedChoices, Ms } from '../../kernel/index.ts';
import type { AdvanceOptions } from '../playback/advance-in-slices.ts';
import type { DirectorEnvironment } from '../director-environment.ts';
import type { ReplayProgress, SessionDifference } from '../protocol.ts';
import type { ReplayCheckpoints } from '../playback/replay-checkpoints.ts';
import type { Timeline } from '../playback/timeline.ts';
import { endOfHistory, mayDiffer } from '../../session/migration/migrate-history.ts';
import { migrateBranch } from './migrate-branch.ts';

export interface MigrationContext {
  readonly timeline: Timeline;
  readonly checkpoints: ReplayCheckpoints;
  readonly environment: DirectorEnvironment;
  readonly onProgress: (progress: ReplayProgress) => void;
}

export class BranchMigration {
  /** The differences found in the session's branches so far. */
  differences: readonly SessionDifference[] = [];
  private book: RecordedChoices | undefined;

  /**
   * Migrates the current branch if needed. Returns the time to seek to, which is later than `until`
   * if objects were restored; undefined if the migration was cancelled.
   */
  async migrate(
    { timeline, checkpoints, environment, onProgress }: MigrationContext,
    until: Ms,
    options: AdvanceOptions,
  ): Promise<Ms | undefined> {
    const { current } = timeline;
    this.useChoices(current.book, checkpoints);
    if (current.needsMigration !== true) return until;
    const { record: savedState, inputs } = current;
    if (!mayDiffer(current)) {
      current.needsMigration = false;
      return until;
    }
    const past = timeline.engineOptions(current.inputs, environment.descriptions);
    const end = Math.max(until, endOfHistory(inputs, savedState));
    const migrated = await migrateBranch(current, past, options, (now) =>
      onProgress({ now: Math.min(now, end), until: end }),
    );
    if (migrated === undefined) return undefined;
    this.differences = [...this.differences, ...migrated.differences];
    this.useChoices(current.book, checkpoints);
    checkpoints.keep(migrated.engine);
    return migrated.isRestored ? current.until : until;
  }

  /** Discards the checkpoints if they were made with other random choices. */
  private useChoices(book: RecordedChoices | undefined, checkpoints: ReplayCheckpoints): void {
    if (this.book !== book) checkpoints.clear();
    this.book = book;
  }
}
