/** Verifies a result by replaying its session. */
import { isIncidentIntact } from '../../lesson/results/incident-session.ts';
import { parseIncidentId } from '../../lib/incident-name.ts';
import type { Descriptions } from '../../api/open-api.ts';
import { minute, type Ms, timeResolution } from '../../kernel/index.ts';
import type { Lesson } from '../../lesson/lesson.ts';
import { compareResult, type LessonReplay } from '../../lesson/results/compare-result.ts';
import { needsAttention } from '../../lesson/results/comparison.ts';
import { actionsIn } from '../../lesson/results/work-id.ts';
import { endOfHistory } from '../../session/migration/migrate-history.ts';
import { upTo } from '../../session/session-up-to.ts';
import { resultOf, solvedStepsOf } from '../../lesson/results/result.ts';
import type { SessionFile } from '../../session/session-file.ts';
import { mergeEntries } from '../../session/timeline-entry.ts';
import { worldByName } from '../../world/index.ts';
import { InlineEngine, unlimited } from '../engine.ts';
import { findFirstDifference } from './first-difference.ts';
import { hasLaterCommands } from './later-commands.ts';
import { StepSummarizer } from './step-summarizer.ts';
import { migrateSession } from './migrate-session.ts';
import { EarnedSteps } from '../restore/earned-steps.ts';
import { Learner } from '../../lesson/check/learner.ts';
import { runTrials, type TriedStep } from '../../lesson/trial/run-trials.ts';
import { allStepsOf } from '../../lesson/results/editions.ts';
import { gradedItemsOfSession, gradeOf } from '../../lesson/results/points.ts';
import { type Grade, gradeKey } from '../../lib/grade.ts';
import { isInLessonWorld } from '../../lesson/lesson-world.ts';
import { finish } from '../../lib/work.ts';

/** The idle time after the last action that is replayed: at first, and if a claim needs more. */
const shortIdleMs = 10 * minute;
const longIdleMs = 24 * 60 * minute;

/** Replays a session. Time alone takes no step or point away, so a long idle end is left out. */
export function replayResult(
  session: SessionFile,
  lesson: Lesson,
  descriptions: () => Descriptions,
): LessonReplay {
  const short = withIdleEnd(session, shortIdleMs);
  const replay = replayWhole(short, lesson, descriptions);
  if (short === session) return replay;
  const isEnough = resultOf(session)
    ? !needsAttention(compareResult(session, lesson, replay))
    : replay.solved.includes(replay.stoppedAt?.step ?? '');
  return isEnough ? replay : replayWhole(withIdleEnd(session, longIdleMs), lesson, descriptions);
}

/** Returns a session that ends at most `idleMs` after the learner's last action. */
function withIdleEnd(session: SessionFile, idleMs: Ms): SessionFile {
  const { inputs, lesson, record: savedState } = session;
  const end = Math.max(actionsIn(inputs).at(-1)?.at ?? 0, lesson?.moves.at(-1)?.at ?? 0) + idleMs;
  if (Math.max(session.until, endOfHistory(inputs, savedState)) <= end) return session;
  // A later saved state cannot be compared, but has the random choices of its release.
  const mark = savedState && savedState.mark.at <= end ? savedState.mark : { at: end, hash: '' };
  return { ...upTo(session, end), ...(savedState && { record: { ...savedState, mark } }) };
}

/** Replays a session to its end. It solves no step if it is from another world or incident. */
function replayWhole(
  session: SessionFile,
  lesson: Lesson,
  descriptions: () => Descriptions,
): LessonReplay {
  const isOfLesson = isInLessonWorld(session, lesson.world);
  const definition = worldByName(session.world);
  if (definition === undefined || !isOfLesson) return { solved: [] };
  if (parseIncidentId(lesson.id) && !isIncidentIntact(session, lesson)) return { solved: [] };
  const migrated = migrateSession(session, (history) => {
    const opened = new InlineEngine({ ...history, descriptions, lesson });
    return Object.assign(opened, { steps: new StepSummarizer(opened) });
  });
  const { engine, session: played } = migrated;
  const isHistorySame = session.record?.mark.hash ? migrated.isHistorySame : undefined;
  const last = mergeEntries(session.inputs, session.lesson?.moves).at(-1);
  engine.advance(Math.max(session.until, last?.at ?? 0), unlimited);
  const context = { lesson, descriptions, limits: () => unlimited };
  engine.lesson?.setEarned(finish(new EarnedSteps().verify(session.lesson?.moves ?? [], context)));
  const disproved = disprovedTrials(played, lesson);
  const solved = (engine.lesson === undefined ? [] : solvedStepsOf(engine.lesson.view)).filter(
    (step) => !disproved.includes(step),
  );
  const lost = new Set(resultOf(session)?.reached.filter((step) => !solved.includes(step)));
  const unmetGoals = new Map<string, string[]>();
  // An engine only shows the goals of its current step, so a second one stops at each lost step's end.
  const begins = (session.lesson?.moves ?? []).flatMap(({ at, move }) =>
    move.do === 'begin' ? { at, step: move.step } : [],
  );
  const { seed, epoch, book } = played;
  const inputs = mergeEntries(played.inputs, played.lesson?.moves);
  let second: InlineEngine | undefined;
  for (const [i, { step }] of begins.entries()) {
    if (!lost.has(step)) continue;
    const next = begins[i + 1];
    if (next !== undefined) {
      second ??= new InlineEngine({ definition, seed, epoch, book, inputs, descriptions, lesson });
      second.advance(Math.max(second.now, next.at - timeResolution), unlimited);
    }
    const view = (next === undefined ? engine : second)?.lesson?.view;
    if (view?.step === step)
      unmetGoals.set(
        step,
        view.goals.flatMap(({ id, isMet }) => (isMet ? [] : id)),
      );
  }
  const { step, goals = [], grade } = engine.lesson?.view ?? {};
  return {
    solved,
    grade: grade && withoutTrials(grade, disproved, session, lesson),
    stoppedAt: step
      ? { step, goals: goals.flatMap(({ id, isMet }) => (isMet ? [] : id)) }
      : undefined,
    unmetGoals,
    records: engine.steps.summaries(session, lesson),
    hasLaterCommands: hasLaterCommands(played, engine.lesson),
    isHistorySame,
    firstDifference: findFirstDifference(migrated),
  };
}

/** Returns a grade without the points of the goals that these steps test by a trial. */
function withoutTrials(
  grade: Grade,
  steps: readonly string[],
  session: SessionFile,
  lesson: Lesson,
): Grade {
  const lost = allStepsOf(lesson)
    .filter(({ id }) => steps.includes(id))
    .flatMap(({ id, goals, earlierGoals = [] }) =>
      goals.concat(...earlierGoals).flatMap((goal) => (goal.trial ? gradeKey(id, goal.id) : [])),
    );
  const earned = grade.earned.filter((key) => !lost.includes(key));
  return gradeOf(gradedItemsOfSession(session, lesson) ?? [], earned);
}

/** Runs again the last trial of each step in which the session says that one met a goal. Returns the steps where it fails. */
function disprovedTrials(session: SessionFile, lesson: Lesson): string[] {
  const passed = new Map<string, TriedStep & { readonly at: number }>();
  let tried: TriedStep = {};
  for (const { at, move } of session.lesson?.moves ?? []) {
    if (move.do === 'begin') tried = { step: move.step, earlierEdition: move.edition ?? 1 };
    if (move.do === 'trial' && move.met.length > 0) passed.set(tried.step ?? '', { ...tried, at });
  }
  return [...passed].flatMap(([step, { at, ...own }]) => {
    const resume = (trials: Lesson): Learner => new Learner(trials, { ...session, until: at });
    return runTrials(lesson, own, resume).missed ? step : [];
  });
}

/** Returns the ids of the steps that a session's replay solves. */
export const verifySolvedSteps = (
  session: SessionFile,
  lesson: Lesson,
  descriptions: () => Descriptions,
): readonly string[] => replayResult(session, lesson, descriptions).solved;
