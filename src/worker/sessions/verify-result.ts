/** Verifies a result by replaying its session against the current version of the lesson. */
import type { Descriptions } from '../../api/open-api.ts';
import type { Lesson } from '../../lesson/lesson.ts';
import { solvedStepsOf } from '../../lesson/results/result.ts';
import type { SessionFile } from '../../session/session-file.ts';
import { mergeEntries } from '../../session/timeline-entry.ts';
import { worldByName } from '../../world/index.ts';
import { InlineEngine, unlimited } from '../engine.ts';
import { migrateSession } from './migrate-session.ts';

/** Returns the ids of the solved steps; none if the session is from another world. */
export function verifySolvedSteps(
  session: SessionFile,
  lesson: Lesson,
  descriptions: () => Descriptions,
): readonly string[] {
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
