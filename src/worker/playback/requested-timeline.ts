import { isSessionProblem, readSession, unknownWorld } from '../../session/session-file.ts';
import { defaultWorld, type WorldDefinition, worldByName } from '../../world/index.ts';
import type { OpenRequest, SessionProblem, SessionFile } from '../protocol.ts';
import { Timeline } from './timeline.ts';

export interface RequestedTimeline {
  readonly timeline: Timeline;
  readonly definition: WorldDefinition;
  /** The validated session, if the request has one. */
  readonly saved: SessionFile | undefined;
}

/** Returns the timeline that a request opens, or why it cannot be opened. */
export function requestedTimeline(request: OpenRequest): RequestedTimeline | SessionProblem {
  const { session, lesson } = request;
  const { world = lesson?.world.name ?? defaultWorld, seed = lesson?.world.seed ?? 1 } = request;
  const saved = session === undefined ? undefined : readSession(session);
  if (saved !== undefined && isSessionProblem(saved)) return saved;
  const name = saved?.world ?? world;
  const definition = worldByName(name);
  if (definition === undefined) return unknownWorld(name);
  const timeline = saved
    ? Timeline.fromSession(saved)
    : Timeline.fresh(name, seed, definition.openAt);
  timeline.lesson = lesson;
  return { timeline, definition, saved };
}
