/** A lesson's world, and the releases of Kubernetes on which its stored sessions count. */
import {
  minorOfWorld,
  releaseOfWorld,
  withoutVersion,
  worldAt,
} from '../lib/kubernetes/world-name.ts';

export interface LessonWorld {
  /** The world of a new session, with its exact release. */
  readonly name: string;
  readonly seed: number;
  /** Further releases whose sessions count. */
  readonly otherReleases?: readonly string[];
}

const acceptsRelease = ({ name, otherReleases = [] }: LessonWorld, release = ''): boolean =>
  release === releaseOfWorld(name) || otherReleases.includes(release);

/** Whether a session ran in a lesson's world, on a release that the lesson accepts. */
export const isInLessonWorld = (
  session: { readonly world: string; readonly seed: number },
  world: LessonWorld,
): boolean =>
  session.seed === world.seed &&
  withoutVersion(session.world) === withoutVersion(world.name) &&
  acceptsRelease(world, releaseOfWorld(session.world));

/** Returns the name of a lesson's world at a release, or its own if it does not accept that release. */
export const lessonWorldAt = (world: LessonWorld, release: string): string =>
  world.otherReleases?.includes(release) ? worldAt(world.name, release) : world.name;

/** Whether a session runs another minor release than the one that its lesson's texts describe. */
export const isOutdated = (sessionWorld: string, { name }: LessonWorld): boolean =>
  minorOfWorld(sessionWorld) !== minorOfWorld(name);
