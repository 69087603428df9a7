import { hollowWorkersIn } from '../../session/migration/hollow-workers.ts';
import { isSessionProblem, readSession, unknownWorld } from '../../session/session-file.ts';
import { startingInputs } from '../../session/starting-points/inputs.ts';
import { defaultWorld } from '../../lib/kubernetes/world-name.ts';
import { type WorldDefinition, worldByName } from '../../world/index.ts';
import type { OpenRequest, SessionDifference, SessionProblem, SessionFile } from '../protocol.ts';
import { Timeline } from './timeline.ts';
import { withoutIgnoredHolds } from '../../lesson/ignored-hold.ts';
import { bookOfLesson } from '../../lesson/lesson-world.ts';

export interface RequestedTimeline {
  readonly timeline: Timeline;
  readonly definition: WorldDefinition;
  /** The validated session, if the request has one. */
  readonly saved: SessionFile | undefined;
  /** Says so if that session opens in another world than the one that it names. */
  readonly worldDifferences: readonly SessionDifference[];
}

/** Returns the timeline that a request opens, or why it cannot be opened. */
export function requestedTimeline(request: OpenRequest): RequestedTimeline | SessionProblem {
  const { session, lesson, start } = request;
  const { world = lesson?.world.name ?? defaultWorld, seed = lesson?.world.seed ?? 1 } = request;
  const saved = session === undefined ? undefined : readSession(session);
  if (saved !== undefined && isSessionProblem(saved)) return saved;
  const name = saved?.world ?? world;
  const definition = worldByName(name);
  if (definition === undefined) return unknownWorld(name);
  const timeline = saved
    ? Timeline.fromSession(withoutIgnoredHolds(saved, lesson))
    : Timeline.fresh(definition.name, seed, definition.openAt);
  timeline.lesson = lesson;
  if (saved === undefined && lesson !== undefined)
    timeline.current.book = bookOfLesson(lesson.world);
  if (saved === undefined && start !== undefined) {
    const { inputs, until } = startingInputs(start, definition.openAt);
    timeline.current.inputs.push(...inputs);
    timeline.reach(until);
  }
  const isReplaced = saved !== undefined && (session as SessionFile).world !== name;
  return { timeline, definition, saved, worldDifferences: isReplaced ? hollowWorkersIn(name) : [] };
}
