/** Which goals a history really reaches: it is played again, and judged by the lesson of today. */
import type { Lesson } from '../../lesson/lesson.ts';
import { solvedStepsOf } from '../../lesson/result.ts';
import { InlineEngine, unlimited } from '../../worker/engine.ts';
import { mergeEntries } from '../../session/timeline-entry.ts';
import { migrateSession } from '../../worker/sessions/migrate-session.ts';
import { worldByName } from '../../world/index.ts';
import type { SessionFile } from '../../session/session-file.ts';
import { descriptions } from '../descriptions.ts';

/** @returns the steps that were solved, by id; none when it was played in another world. */
export function replayed(session: SessionFile, lesson: Lesson): readonly string[] {
  const definition = worldByName(lesson.world.name);
  const isOfLesson = session.world === lesson.world.name && session.seed === lesson.world.seed;
  if (definition === undefined || !isOfLesson) return [];
  const told = migrateSession(session, descriptions);
  const { seed, epoch, until, book } = told;
  const inputs = mergeEntries(told.inputs, told.lesson?.moves);
  const engine = new InlineEngine({ definition, seed, epoch, inputs, descriptions, lesson, book });
  engine.advance(Math.max(until, inputs.at(-1)?.at ?? 0), unlimited);
  return engine.lesson === undefined ? [] : solvedStepsOf(engine.lesson.view);
}
