/** Migrates a saved branch to this program before it is shown, and knows what differs. */
import type { RecordedChoices, Ms } from '../../kernel/index.ts';
import type { AdvanceOptions } from '../playback/advance-in-slices.ts';
import type { Seek } from '../playback/seek.ts';
import type { DeferredCode } from '../deferred/deferred-code.ts';
import type { SessionDifference } from '../protocol.ts';
import type { ReplayCheckpoints } from '../playback/replay-checkpoints.ts';
import { inputsOf } from '../../session/timeline-entry.ts';
import type { Timeline } from '../playback/timeline.ts';
import { dependsOnHistory } from '../../session/migration/depends-on-history.ts';

/** What a director plays with. */
export interface MigrationContext {
  readonly timeline: Timeline;
  readonly checkpoints: ReplayCheckpoints;
  readonly deferredCode: DeferredCode;
  readonly seeking: Seek;
}

export class BranchMigration {
  /** Of the branch that was migrated last. */
  differences: readonly SessionDifference[] = [];
  private book: RecordedChoices | undefined;

  /**
   * Gives where to go: what had to be restored is there later. Undefined: nobody wants it any more.
   */
  async migrate(
    { timeline, checkpoints, deferredCode, seeking }: MigrationContext,
    until: Ms,
    going: AdvanceOptions,
  ): Promise<Ms | undefined> {
    const { current } = timeline;
    this.follow(current.book, checkpoints);
    if (current.needsMigration !== true) return until;
    // What is said of another session is not true of this one.
    this.differences = [];
    const { record, inputs } = current;
    // What was typed means the same in any history: there is nothing to see to.
    if (record === undefined && !inputsOf(inputs).some(dependsOnHistory)) {
      current.needsMigration = false;
      return until;
    }
    const past = timeline.engineOptions(current.inputs, deferredCode.descriptions);
    const { migrateBranch } = await import('./migrate-branch.ts');
    const migrated = await migrateBranch(current, past, going, (way) =>
      seeking.reportProgress(way),
    );
    if (migrated === undefined) return undefined;
    this.differences = migrated.differences;
    this.follow(current.book, checkpoints);
    checkpoints.keep(migrated.engine);
    return migrated.isRestored ? current.until : until;
  }

  /** Engines that made other choices are of no use for this branch. */
  private follow(book: RecordedChoices | undefined, checkpoints: ReplayCheckpoints): void {
    if (this.book !== book) checkpoints.clear();
    this.book = book;
  }
}
