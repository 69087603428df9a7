/** The name of a world with its release of Kubernetes: `ha@1.34.3`, or `ha` for the base release. */
import { baseRelease, findRelease } from './releases.ts';

/** Returns `ha` for `ha@1.34`. */
export const withoutVersion = (world: string): string => world.split('@', 1)[0] ?? world;

/** Returns `1.34` for `ha@1.34`, and undefined for `ha`. */
export const versionOfWorld = (world: string): string | undefined => /@(.*)/s.exec(world)?.[1];

/** Returns the release that a world starts with. Undefined if it is not simulated. */
export const releaseOfWorld = (world: string): string | undefined =>
  findRelease(versionOfWorld(world) ?? baseRelease);

/** Returns the name of a world at a release. */
export const worldAt = (world: string, release: string): string =>
  withoutVersion(world) + (release === baseRelease ? '' : `@${release.slice(1)}`);
