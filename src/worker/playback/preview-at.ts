/** Previews another time by advancing a spare engine. The shown engine does not move. */
import { type AdvanceOptions, advanceInSlices } from './advance-in-slices.ts';
import { clusterPreviewOf } from '../../views/observer/cluster-preview.ts';
import type { TimelineEntry } from '../../session/timeline-entry.ts';
import type { ClusterPreview } from '../protocol.ts';
import type { ReplayCheckpoints } from './replay-checkpoints.ts';

/** Returns the preview, or undefined if it was cancelled or the replay failed. */
export async function previewAt(
  checkpoints: ReplayCheckpoints,
  at: number,
  inputs: readonly TimelineEntry[],
  options: AdvanceOptions,
): Promise<ClusterPreview | undefined> {
  const moment = Math.max(0, at);
  const standby = checkpoints.take(moment, inputs);
  // A simulation error is reported during normal play. Here it only cancels the preview.
  try {
    await advanceInSlices(standby, moment, options);
  } catch {
    return undefined;
  }
  checkpoints.keep(standby);
  return options.isWanted() ? clusterPreviewOf(standby.observer, moment) : undefined;
}
