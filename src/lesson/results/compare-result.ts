/** Compares the steps that a lesson's result lists with those that its replay solves. */
import { type Grade, gradeKey } from '../../lib/grade.ts';
import type { CommandDifference } from '../../lib/session-difference.ts';
import type { SessionFile } from '../../session/session-file.ts';
import type { Lesson } from '../lesson.ts';
import type { StepSummary } from '../struggle/step-summary.ts';
import { compareEditions, type MarkComparison } from './comparison.ts';
import { isFromEarlierRelease } from './earlier-release.ts';
import {
  allStepsOf,
  editionOf,
  editionOfSession,
  goalEditionsOf,
  isInEdition,
  newestGoalEdition,
} from './editions.ts';
import { type GradedItem, gradedItemsOfSession, gradeOf } from './points.ts';
import { type LessonResult, resultOf } from './result.ts';

export interface LessonReplay {
  readonly solved: readonly string[];
  /** Set for an assignment. */
  readonly grade?: Grade | undefined;
  /** The last step that was begun, with its unmet goals. */
  readonly stoppedAt?: { readonly step: string; readonly goals: readonly string[] } | undefined;
  /** The ids of the unmet goals of the steps that only the result calls solved, by step. */
  readonly unmetGoals?: ReadonlyMap<string, readonly string[]>;
  readonly records?: readonly StepSummary[];
  /** Whether the learner typed a command after the mark was complete. */
  readonly hasLaterCommands?: boolean;
  /** Whether the replay reached the recorded hash. Undefined if the session has none. */
  readonly isHistorySame?: boolean | undefined;
  readonly firstDifference?: CommandDifference | undefined;
}

export function compareResult(
  session: SessionFile,
  lesson: Lesson | undefined,
  replay?: LessonReplay,
): MarkComparison {
  const result = resultOf(session);
  const steps = lesson ? allStepsOf(lesson) : [];
  const edition = result?.edition ?? (lesson ? editionOfSession(session, lesson) : 1);
  const stepOf = (id: string) => steps.find((step) => step.id === id);
  // Steps that the result's edition does not have count for neither mark.
  const counts = (id: string): boolean => {
    const step = stepOf(id);
    return /^[\w-]{1,100}$/.test(id) && (step === undefined || isInEdition(step, edition));
  };
  const stored = new Set(result?.reached.filter(counts));
  const counted = new Set(
    replay?.solved.filter(counts) ?? [...stored].filter((id) => !lesson || stepOf(id)),
  );
  const differing = [...stored, ...counted].filter((id) => stored.has(id) !== counted.has(id));
  const begun = goalEditionsOf(session);
  const editions = compareEditions(
    steps.map((step) => ({
      id: step.id,
      begun: begun[step.id],
      named: result?.goalEditions?.[step.id],
      newest: newestGoalEdition(step),
    })),
  );
  const items = gradedItemsOfSession(session, lesson);
  const laterSteps =
    lesson && edition > editionOf(lesson) ? [...stored].filter((id) => !stepOf(id)) : [];
  return {
    ...editions,
    unknownGoals: [...editions.unknownGoals, ...laterSteps],
    release: result?.release,
    isEarlierRelease: isFromEarlierRelease(result?.release, [session]),
    stored: result && stored.size,
    counted: counted.size,
    isReplayed: replay !== undefined,
    isHistorySame: replay?.isHistorySame,
    firstDifference: replay?.firstDifference,
    differences: (result && replay ? differing : []).map((id) => ({
      id,
      stored: Number(stored.has(id)),
      counted: Number(counted.has(id)),
      goals: replay?.unmetGoals?.get(id) ?? [],
    })),
    ...(items && comparePoints(items, result, replay)),
  };
}

/** Compares an assignment by the points of each step. */
function comparePoints(
  items: readonly GradedItem[],
  result: LessonResult | undefined,
  replay: LessonReplay | undefined,
): Pick<MarkComparison, 'isGraded' | 'stored' | 'counted' | 'differences'> {
  const claimed = result?.grade?.earned ?? [];
  const confirmed = replay ? (replay.grade?.earned ?? []) : claimed;
  const steps = [...new Set(items.map(({ step }) => step))].map((id) => {
    const own = items.filter(({ step }) => step === id);
    const differs = (key: string): boolean => claimed.includes(key) !== confirmed.includes(key);
    return {
      id,
      stored: gradeOf(own, claimed).points,
      counted: gradeOf(own, confirmed).points,
      goals: own.flatMap(({ goal }) => (differs(gradeKey(id, goal)) ? goal : [])),
    };
  });
  return {
    isGraded: true,
    stored: result && gradeOf(items, claimed).points,
    counted: gradeOf(items, confirmed).points,
    differences: result ? steps.filter(({ stored, counted }) => stored !== counted) : [],
  };
}
