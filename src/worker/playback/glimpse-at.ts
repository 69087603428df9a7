/** A look at another moment: a spare world goes there, and what is shown stays where it is. */
import { type AdvanceOptions, advanceInSlices } from './advance-in-slices.ts';
import { clusterPreviewOf } from '../observer/cluster-preview.ts';
import type { Played } from './played.ts';
import type { Glimpse } from '../protocol.ts';
import type { ReplayCheckpoints } from './replay-checkpoints.ts';

/** Undefined when it is not wanted any more, or when there is no getting there. */
export async function glimpseAt(
  checkpoints: ReplayCheckpoints,
  at: number,
  inputs: readonly Played[],
  going: AdvanceOptions,
): Promise<Glimpse | undefined> {
  const moment = Math.max(0, at);
  const standby = checkpoints.take(moment, inputs);
  // A mistake in the world is met when it is played; here it only costs the look.
  try {
    await advanceInSlices(standby, moment, going);
  } catch {
    return undefined;
  }
  checkpoints.keep(standby);
  return going.isWanted() ? clusterPreviewOf(standby.observer, moment) : undefined;
}
