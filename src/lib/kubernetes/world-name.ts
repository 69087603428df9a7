/**
 * The name of a world with its release of Kubernetes, such as `ha@1.34.3`. A name without a version
 * has two meanings. From a user, it is the newest release, so it passes `resolveWorldName` where it
 * enters. In a stored session or a lesson file it is the base release, as in all other functions.
 */
import {
  baseRelease,
  findRelease,
  latestRelease,
  type Minor,
  minorOf,
  minors,
  releases,
} from './releases.ts';

/** Returns `ha` for `ha@1.34`. */
export const withoutVersion = (world: string): string => world.split('@', 1)[0] ?? world;

/** Returns `1.34` for `ha@1.34`, and undefined for `ha`. */
export const versionOfWorld = (world: string): string | undefined => /@(.*)/s.exec(world)?.[1];

/** Returns the release that a world starts with. Undefined if it is not simulated. */
export const releaseOfWorld = (world: string): string | undefined =>
  findRelease(versionOfWorld(world) ?? baseRelease);

/** Returns the name of a world at a release. */
export const worldAt = (world: string, release: string): string =>
  `${withoutVersion(world)}@${release.slice(1)}`;

/** Returns a user's name for a world with its exact release. A version that is not simulated stays. */
export function resolveWorldName(given: string): string {
  const release = findRelease(versionOfWorld(given) ?? latestRelease);
  return release === undefined ? given : worldAt(given, release);
}

/** The world of a user who names none. */
export const defaultWorld = resolveWorldName('three-nodes');

/** Whether two names select the same world at the same release. */
export const isSameWorld = (a: string, b: string): boolean =>
  withoutVersion(a) === withoutVersion(b) && releaseOfWorld(a) === releaseOfWorld(b);

/** Returns the minor release that a world starts with, such as `1.34`. */
export const minorOfWorld = (world: string): Minor => minorOf(releaseOfWorld(world) ?? baseRelease);

/** Returns the versions to offer for one that is not simulated: its minor release's, or else all. */
export function versionsNear(version: string): readonly string[] {
  const newest = findRelease(version.split('.', 2).join('.'));
  return newest === undefined
    ? [...minors, 'latest']
    : releases.filter((each) => minorOf(each) === minorOf(newest)).map((each) => each.slice(1));
}

export const missingReleaseText = (version: string): string =>
  `Kubarium does not simulate Kubernetes ${version}; available: ${versionsNear(version).join(', ')}`;
