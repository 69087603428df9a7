/** Stand-ins: images that the learner has asked to replace those that cannot be pulled. */
import type { Machine } from '../machine.ts';
import type { Image } from './image.ts';
import { publishedOf } from './published.ts';
import { type ImageReference, fullNameOf } from './reference.ts';

/** How the containers of a stand-in behave. Without any field, they are healthy. */
export interface StandInOptions {
  /** The time from a container's start to its exit with code 1, in ms. */
  readonly crashAfterMs?: number;
  /** The time from a container's start until it listens and passes its probes, in ms. */
  readonly startDelayMs?: number;
  readonly isNotReady?: boolean;
  readonly memoryBytes?: number;
}

/** The start of a stand-in's key among the published data. Its full image name follows. */
export const standInPrefix = 'stand-in/';

/** Returns the options of the stand-in with this full name, or undefined if there is none. */
export const standInOptionsOf = (machine: Machine, name: string): StandInOptions | undefined =>
  publishedOf(machine)?.get(standInPrefix + name) as StandInOptions | undefined;

/** Returns the stand-in for a reference, if the learner has created one. */
export function findStandIn(machine: Machine, reference: ImageReference): Image | undefined {
  if (standInOptionsOf(machine, fullNameOf(reference)) === undefined) return undefined;
  return publishedOf(machine)?.registry.makeStandIn?.(reference);
}
