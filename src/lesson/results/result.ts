/**
 * The result that a learner hands in: the session and the learner's name. The steps that it lists
 * are only a claim, which a replay verifies.
 */
import { type Grade, parseGrade } from '../../lib/grade.ts';
import { isObject } from '../../lib/json.ts';
import { currentRelease, firstRelease, isReleaseName } from '../../lib/release.ts';
import { isStepCounts } from '../../lib/step-score.ts';
import type { SessionFile } from '../../session/session-file.ts';
import type { Lesson } from '../lesson.ts';
import { editionOfSession, goalEditionsOf, stepCountsOf } from './editions.ts';
import { type HelpUsed, parseHelpUsed } from './help-used.ts';

export interface LessonResult {
  /** The name that the learner entered; may be empty. */
  readonly name: string;
  /** When its mark was earned, by the learner's clock: `2026-03-01T09:30:00.000Z`. */
  readonly at: string;
  /** Without it, the mark may be older than `at`: releases up to 1.2.0 stored the time of the last input, or of the file. */
  readonly isTimeExact?: true;
  /** Steps that were solved, by id. */
  readonly reached: readonly string[];
  /** Set for an assignment. */
  readonly grade?: Grade | undefined;
  /** The edition of the lesson that was taken. Defaults to 1. */
  readonly edition?: number;
  /** The number of steps of each edition, by which a class's server ranks results. No mark uses it. */
  readonly stepCounts?: readonly number[] | undefined;
  /** The release that gave the mark. Defaults to 0.1.0. */
  readonly release?: string;
  /** The edition of the goals of each step that was begun, by step. */
  readonly goalEditions?: Readonly<Record<string, number>>;
  /** Releases up to 1.1.0 did not record it. */
  readonly help?: HelpUsed | undefined;
}

export interface ResultFile extends SessionFile {
  /** The files of an assignment that was made on the page, by path. */
  readonly assignment?: Readonly<Record<string, string>> | undefined;
  readonly result: LessonResult;
}

/** Returns the fields of a new result that say what it was judged by. */
export const resultVersions = (
  session: SessionFile,
  lesson: Lesson,
): Pick<LessonResult, 'edition' | 'stepCounts' | 'release' | 'goalEditions'> => ({
  edition: editionOfSession(session, lesson),
  stepCounts: stepCountsOf(lesson),
  release: currentRelease,
  goalEditions: goalEditionsOf(session),
});

/** Returns the steps that the learner solved. A step solved by "Show me", or after giving up, does not count. */
export function solvedStepsOf(view: {
  readonly isShown?: true;
  readonly isGivenUp?: true;
  readonly step?: string;
  readonly earned?: readonly string[];
  readonly steps: readonly { readonly id: string; readonly solvedAt?: number }[];
}): readonly string[] {
  const shown = view.isShown || view.isGivenUp ? view.step : undefined;
  return view.steps
    .filter(
      ({ id, solvedAt }) => (solvedAt !== undefined && id !== shown) || view.earned?.includes(id),
    )
    .map(({ id }) => id);
}

/** Returns the result in a session file, or undefined if it has none. */
export function resultOf(session: unknown): LessonResult | undefined {
  const { result } = session as { readonly result?: Partial<LessonResult> };
  if (typeof result !== 'object' || result === null) return undefined;
  const { name, at, reached, edition = 1, stepCounts, release, goalEditions } = result;
  const grade = parseGrade(result.grade);
  const help = parseHelpUsed(result.help);
  return {
    name: typeof name === 'string' ? name : '',
    at: typeof at === 'string' ? at : '',
    ...(result.isTimeExact === true && { isTimeExact: true }),
    reached: Array.isArray(reached) ? reached.filter((id) => typeof id === 'string') : [],
    ...(grade && { grade }),
    edition: Number.isInteger(edition) && edition > 1 ? edition : 1,
    ...(isStepCounts(stepCounts) && { stepCounts }),
    ...(help && { help }),
    release: isReleaseName(release) ? release : firstRelease,
    goalEditions: Object.fromEntries(
      Object.entries(isObject(goalEditions) ? goalEditions : {}).filter(([, each]) =>
        Number.isInteger(each),
      ),
    ),
  };
}
