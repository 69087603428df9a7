/** The comparison of a stored mark with the one that this release gives, for lessons and exams. */
import { currentRelease } from '../../lib/release.ts';
import type { CommandDifference } from '../../lib/session-difference.ts';
import type { Condition } from '../exam/conditions.ts';
import type { PaperVerdict } from '../exam/exam.ts';

export interface MarkComparison extends EditionComparison {
  /** The release that gave the stored mark. Undefined for a session without a result. */
  readonly release: string | undefined;
  readonly isEarlierRelease: boolean;
  /** The steps or points in the file. Undefined if it has no mark. */
  readonly stored: number | undefined;
  /** The steps or points that this release gives. */
  readonly counted: number;
  /** Set for an assignment, whose marks are points. */
  readonly isGraded?: true;
  readonly isReplayed: boolean;
  /** Set if a replay ended with an error, or at its limit of events. */
  readonly hasReplayFailed?: boolean;
  readonly differences: readonly MarkDifference[];
  /** Whether the replays that differ reached their recorded hashes. Undefined without a record. */
  readonly isHistorySame: boolean | undefined;
  readonly firstDifference: CommandDifference | undefined;
  /** Set for an exam. */
  readonly paperVerdict?: PaperVerdict;
  /** Set for an exam that has conditions today. */
  readonly conditions?: ConditionComparison;
}

export interface ConditionComparison {
  /** The conditions that the file names. Undefined for an edition without any. */
  readonly kept: readonly Condition[] | undefined;
  /** The ids of the tasks whose replay lacks one of them. */
  readonly contradictedBy: readonly string[];
}

/** A step or a task whose mark differs. A step has 1 point if it is solved. */
export interface MarkDifference {
  readonly id: string;
  readonly stored: number;
  readonly counted: number;
  /** The ids of the goals that cause it, where they are known. */
  readonly goals: readonly string[];
}

/** The ids of the steps or tasks that were not simply judged by their newest goals. */
export interface EditionComparison {
  readonly earlierGoals: readonly string[];
  /** Their edition is newer than this release. */
  readonly unknownGoals: readonly string[];
  /** The result names another edition than the session's `begin` move. */
  readonly conflictingGoals: readonly string[];
}

interface ItemEditions {
  readonly id: string;
  readonly begun: number | undefined;
  readonly named: number | undefined;
  readonly newest: number;
}

export function compareEditions(items: readonly ItemEditions[]): EditionComparison {
  const idsWhere = (test: (begun: number, item: ItemEditions) => boolean): string[] =>
    items.flatMap((item) => (item.begun !== undefined && test(item.begun, item) ? item.id : []));
  return {
    earlierGoals: idsWhere((begun, { newest }) => begun < newest),
    unknownGoals: idsWhere((begun, { newest }) => begun > newest),
    conflictingGoals: idsWhere((begun, { named = begun }) => named !== begun),
  };
}

export const marksDiffer = ({ counted, stored = counted, differences }: MarkComparison): boolean =>
  stored !== counted || differences.length > 0;

/**
 * - `verified`: the replay confirms all that the file claims. The replay's mark is shown.
 * - `unverified`: it does not, but an earlier release gave the mark. The stored mark is shown.
 * - `contradicted`: it does not, and no earlier release explains that. The replay's mark is shown.
 * - `claimed`: there is no replay.
 */
export type MarkStatus = 'verified' | 'unverified' | 'contradicted' | 'claimed';

export function markStatusOf(comparison: MarkComparison): MarkStatus {
  const { isReplayed, hasReplayFailed, isEarlierRelease, stored } = comparison;
  const keepsStored = isEarlierRelease && stored !== undefined;
  if (hasReplayFailed) return keepsStored ? 'unverified' : 'claimed';
  if (!isReplayed) return 'claimed';
  if (!needsAttention(comparison)) return 'verified';
  return keepsStored ? 'unverified' : 'contradicted';
}

/** Whether a file has something that this release does not confirm, so that a teacher must decide. */
export function needsAttention(comparison: MarkComparison): boolean {
  const { release, differences, paperVerdict, conflictingGoals, conditions } = comparison;
  const knowsPapers =
    release === currentRelease || (comparison.isEarlierRelease && comparison.isReplayed);
  return (
    [comparison, ...differences].some(({ stored = 0, counted }) => stored > counted) ||
    conflictingGoals.length > 0 ||
    (conditions?.contradictedBy.length ?? 0) > 0 ||
    paperVerdict === 'rejected' ||
    (paperVerdict === 'unconfirmed' && knowsPapers)
  );
}
