/**
 * The steps that a learner solved before starting from a working cluster. The `restore` move has the
 * attempts that solved them, and only their replay gives credit.
 */
import type { LessonMove, LessonView } from '../../lesson/lesson.ts';
import { solvedStepsOf } from '../../lesson/results/result.ts';
import { endOfHistory, mayDiffer } from '../../session/migration/migrate-history.ts';
import { goTo } from '../../session/migration/replay-engine.ts';
import { replayHistory } from '../../session/migration/replay-history.ts';
import { isRestore, ownMoves, restoreOf } from '../../session/own-work.ts';
import { shiftToCurrentOpening } from '../../session/session-clock.ts';
import type { RestoreMove, SessionFile } from '../../session/session-file.ts';
import type { TimelineEntry } from '../../session/timeline-entry.ts';
import { Timeline } from '../playback/timeline.ts';
import { inlineDriver } from '../sessions/inline-driver.ts';
import type { PlayContext } from './solution-player.ts';
import { isInLessonWorld } from '../../lesson/lesson-world.ts';
import { pinRevisions } from '../../session/session-revision.ts';
import type { Work } from '../../lib/work.ts';

/** The moves that a mark reads. */
const markedMoves: ReadonlySet<LessonMove['do']> = new Set(['begin', 'answer', 'quiz']);

export class EarnedSteps {
  /** The steps that each attempt solves, by its JSON. */
  private readonly solved = new Map<string, readonly string[]>();
  private readonly earned = new WeakMap<TimelineEntry, readonly string[]>();

  /** Returns the move that carries a session's credit to a working cluster. */
  carry(session: SessionFile, view: LessonView): RestoreMove {
    const attempts = [...(restoreOf(session.lesson?.moves)?.move.attempts ?? [])];
    const gained = solvedStepsOf(view).filter((step) => !view.earned?.includes(step));
    if (gained.length > 0) {
      const attempt = attemptOf(session, view);
      attempts.push(attempt);
      this.solved.set(JSON.stringify(attempt), gained);
    }
    const all = ownMoves(session);
    const own = view.isShown
      ? all.slice(
          0,
          all.findLastIndex((move) => move.do === 'show'),
        )
      : all;
    return { do: 'restore', attempts, moves: own.filter((move) => markedMoves.has(move.do)) };
  }

  /** Returns the steps that a branch's earlier attempts solve. Each attempt is replayed once. */
  *verify(entries: readonly TimelineEntry[], context: PlayContext): Work<readonly string[]> {
    const earned: string[] = [];
    const restore = restoreOf(entries);
    for (const attempt of restore?.move.attempts ?? []) {
      const key = JSON.stringify(attempt);
      const steps = this.solved.get(key) ?? (yield* replayAttempt(attempt, context));
      this.solved.set(key, steps);
      earned.push(...steps);
    }
    if (restore) this.earned.set(restore, earned);
    return earned;
  }

  /** Returns the result of `verify`, if it is known without a replay. */
  verified(entries: readonly TimelineEntry[]): readonly string[] | undefined {
    const restore = restoreOf(entries);
    return restore ? this.earned.get(restore) : [];
  }
}

/** Returns a session's current branch, without its idle end and without attempts of its own. */
function attemptOf(session: SessionFile, { id, steps }: LessonView): SessionFile {
  const { branches: _branches, at: _at, record: savedState, lesson, ...history } = session;
  const { end: _end, ...kept } = savedState ?? {};
  const moves = (lesson?.moves ?? []).map((timed) =>
    isRestore(timed) ? { at: timed.at, move: { do: 'restore' } as const } : timed,
  );
  return {
    ...history,
    until: Math.max(...steps.map(({ solvedAt = 0 }) => solvedAt)),
    ...(savedState && { record: kept as typeof savedState }),
    lesson: { id, moves },
  };
}

/** Returns the steps that the learner solved in an attempt. One from another world solves none. */
export function* replayAttempt(
  attempt: SessionFile,
  { lesson, descriptions, limits }: PlayContext,
): Work<readonly string[]> {
  if (attempt.lesson?.id !== lesson.id || !isInLessonWorld(attempt, lesson.world)) return [];
  const timeline = Timeline.fromSession(pinRevisions(shiftToCurrentOpening(attempt)));
  timeline.lesson = lesson;
  const { inputs, record: savedState, book, until } = timeline.current;
  const driver = inlineDriver(timeline.engineOptions(inputs, descriptions), limits);
  const engine = mayDiffer(timeline.current)
    ? (yield* replayHistory(driver, endOfHistory(inputs, savedState), savedState)).engine
    : driver.open(book);
  yield* goTo(driver, engine, until);
  return engine.lesson === undefined ? [] : solvedStepsOf(engine.lesson.view);
}
