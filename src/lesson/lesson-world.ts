/** A lesson's world, and the releases of Kubernetes on which its stored sessions count. */
import {
  minorOfWorld,
  releaseOfWorld,
  withoutVersion,
  worldAt,
} from '../lib/kubernetes/world-name.ts';
import { baseRelease, minorOf, releases } from '../lib/kubernetes/releases.ts';
import type { RecordedChoices } from '../kernel/choices.ts';
import { hasSharedStream, sharedStreamBook } from '../lib/shared-stream.ts';

export interface LessonWorld {
  /** The world of a new session, with its exact release. */
  readonly name: string;
  readonly seed: number;
  /** Without it, a new session has the random values that the seed gave in Kubarium 1.1.0. */
  readonly random?: 'by-purpose';
  /** Further releases whose sessions count. */
  readonly otherReleases?: readonly string[];
  /** By release: today's values in the lesson, each with the value that it had there. */
  readonly earlierValues?: Readonly<Record<string, Readonly<Record<string, string>>>>;
}

/** Returns the book with which a new session of a lesson starts. */
export const bookOfLesson = ({ name, random }: LessonWorld): RecordedChoices | undefined =>
  random === 'by-purpose' || hasSharedStream(name, undefined) ? undefined : sharedStreamBook;

const acceptsRelease = ({ name, otherReleases = [] }: LessonWorld, release = ''): boolean =>
  release === releaseOfWorld(name) || otherReleases.includes(release);

/** Returns the releases whose sessions count, the oldest first. */
export const acceptedReleases = (world: LessonWorld): string[] =>
  releases.filter((release) => acceptsRelease(world, release));

/** Whether a session ran in a lesson's world, on a release that the lesson accepts. */
export const isInLessonWorld = (
  session: { readonly world: string; readonly seed: number },
  world: LessonWorld,
): boolean =>
  session.seed === world.seed &&
  withoutVersion(session.world) === withoutVersion(world.name) &&
  acceptsRelease(world, releaseOfWorld(session.world));

/** Returns the name of a lesson's world at a release, or at the patch of it that the lesson accepts, or else its own. */
export function lessonWorldAt(world: LessonWorld, release: string): string {
  if (release === releaseOfWorld(world.name)) return world.name;
  const patches = world.otherReleases?.filter((each) => minorOf(each) === minorOf(release)) ?? [];
  const accepted = patches.includes(release) ? release : patches.at(-1);
  // Without a version, a task of a stored exam keeps the random values that it had.
  if (accepted === baseRelease) return withoutVersion(world.name);
  return accepted === undefined ? world.name : worldAt(world.name, accepted);
}

/** Whether a session runs another minor release than the one that its lesson's texts describe. */
export const isOutdated = (sessionWorld: string, { name }: LessonWorld): boolean =>
  minorOfWorld(sessionWorld) !== minorOfWorld(name);
