/** The list of invariants that hold in every world, and the watchdog that checks them. */
import type { Invariant } from './invariant.ts';
import { invariants } from './list.ts';
import type { InvariantView } from './view.ts';

export {
  type Change,
  type Invariant,
  type LivenessInvariant,
  nameOf,
  type SafetyInvariant,
} from './invariant.ts';
export { InvariantView, type WatchedWorld } from './view.ts';
export { type Violation, formatViolation, Watchdog, type WatchdogOptions } from './watchdog.ts';
export { type WatchedCluster, WorldWatchdog } from './world-watchdog.ts';
export { invariants };

/** Returns the current violations of all liveness invariants, each with its invariant's name. */
export const checkInvariants = (
  view: InvariantView,
  list: readonly Invariant[] = invariants,
): string[] =>
  list.flatMap((invariant) =>
    invariant.holds === 'settles'
      ? invariant.check(view).map((what) => `${invariant.name}: ${what}`)
      : [],
  );
