/** Verifies a result by replaying its session against the current version of the lesson. */
import { runInNewContext } from 'node:vm';
import { UsageError } from '../command.ts';
import type { Lesson } from '../../lesson/lesson.ts';
import { solvedStepsOf } from '../../lesson/result.ts';
import { InlineEngine, unlimited } from '../../worker/engine.ts';
import { mergeEntries } from '../../session/timeline-entry.ts';
import { migrateSession } from '../../worker/sessions/migrate-session.ts';
import { worldByName } from '../../world/index.ts';
import type { SessionFile } from '../../session/session-file.ts';
import { descriptions } from '../descriptions.ts';

/** The real seconds that one of several files may take. An ordinary one takes a few. */
const maxSeconds = 60;

/** Runs a verification. Throws a UsageError if it takes too long, even inside one event. */
export function withinTimeLimit<Result>(file: string, verify: () => Result): Result {
  try {
    return runInNewContext('verify()', { verify }, { timeout: maxSeconds * 1000 }) as Result;
  } catch (problem) {
    if ((problem as NodeJS.ErrnoException).code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw problem;
    const advice = 'verify it alone to wait for its end';
    throw new UsageError(
      `${file} was not verified within the limit of ${maxSeconds} s; ${advice}`,
      1,
    );
  }
}

/** Returns the ids of the solved steps; none if the session is from another world. */
export function verifySolvedSteps(session: SessionFile, lesson: Lesson): readonly string[] {
  const isOfLesson = session.world === lesson.world.name && session.seed === lesson.world.seed;
  if (worldByName(session.world) === undefined || !isOfLesson) return [];
  const { engine } = migrateSession(
    session,
    (history) => new InlineEngine({ ...history, descriptions, lesson }),
  );
  const last = mergeEntries(session.inputs, session.lesson?.moves).at(-1);
  engine.advance(Math.max(session.until, last?.at ?? 0), unlimited);
  return engine.lesson === undefined ? [] : solvedStepsOf(engine.lesson.view);
}
