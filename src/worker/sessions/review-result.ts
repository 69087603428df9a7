/** Reviews the work in a verified result, for its teacher. */
import type { Descriptions } from '../../api/open-api.ts';
import type { SolvedLesson } from '../../lesson/comparison/solved-step.ts';
import { type MarkReview, reviewedStepOf } from '../../lesson/results/mark-review.ts';
import type { Mark } from '../../lesson/results/marks.ts';
import type { RepairReview, ReviewVerdict } from '../../lesson/review/review.ts';
import {
  lastTaskOf,
  type PlayedSolution,
  playOwnSolution,
  type Reviewed,
} from '../../lesson/review/reviewed-task.ts';
import { currentRelease } from '../../lib/release.ts';
import type { SessionFile } from '../../session/session-file.ts';
import { upTo } from '../../session/session-up-to.ts';
import { InlineEngine } from '../engine.ts';
import { migrateSession } from './migrate-session.ts';
import { reviewSession } from './review-session.ts';

const worstFirst: readonly ReviewVerdict[] = [
  'unrepaired',
  'workaround',
  'not-lasting',
  'side-effects',
  'clean',
];

/** A class has many results of one lesson, so the latest solutions are kept. */
const playedSolutions = new Map<string, PlayedSolution>();
const maxKept = 16;

/**
 * Reviews the work that met the goals. If the learner went on, the later work is reviewed too, and the
 * better verdict counts: they may have followed the review's advice, or only experimented.
 */
export function reviewResult(
  session: SessionFile,
  mark: Mark,
  { module, solutions }: SolvedLesson,
  descriptions: () => Descriptions,
): MarkReview | undefined {
  const { lesson } = module;
  const { step, solvedAt } = reviewedStepOf(mark, lesson) ?? {};
  if (step === undefined || solvedAt === undefined) return undefined;
  const reviewed = { module, solutions, step: lesson.kind === 'challenge' ? undefined : step };
  const hasSolution = solutions.length > 0;
  const solution = hasSolution ? playedSolutionOf(reviewed) : 'none';

  // A part of a session has no record, from which a migration takes another release's random names.
  const { release, isHistorySame } = mark.comparison;
  const played =
    release === currentRelease && isHistorySame !== false
      ? session
      : migrateSession(session, (history) => new InlineEngine({ ...history, descriptions, lesson }))
          .session;
  const reviewAt = (at: number): RepairReview =>
    reviewSession(upTo(played, at), reviewed, descriptions, solution);
  const first = reviewAt(solvedAt);
  const lastAt = lastActionInStep(played, solvedAt);
  const last = first.verdict !== 'clean' && lastAt > solvedAt ? reviewAt(lastAt + actionMs) : first;
  const isImproved = worstFirst.indexOf(last.verdict) > worstFirst.indexOf(first.verdict);
  return { ...(isImproved ? last : first), step, hasSolution };
}

function playedSolutionOf(reviewed: Reviewed): PlayedSolution {
  const key = JSON.stringify([reviewed.module.lesson, reviewed.solutions[0], lastTaskOf(reviewed)]);
  const solution = playedSolutions.get(key) ?? playOwnSolution(reviewed);
  playedSolutions.set(key, solution);
  for (const old of [...playedSolutions.keys()].slice(0, -maxKept)) playedSolutions.delete(old);
  return solution;
}

/** The simulated ms in which the last command ends. */
const actionMs = 2_000;

/** Returns the time of the last input before the step after the one that was solved at `solvedAt`. */
function lastActionInStep({ inputs, lesson }: SessionFile, solvedAt: number): number {
  const next = lesson?.moves.find(
    ({ at, move }) => at >= solvedAt && (move.do === 'setup' || move.do === 'begin'),
  );
  const end = (next?.at ?? Infinity) - actionMs;
  return inputs.findLast(({ at, input }) => at < end && input.type !== 'resize')?.at ?? 0;
}
