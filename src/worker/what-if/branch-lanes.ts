/** Draws two compared branches as lanes: the workloads whose Pods changed, from the input at which they are aligned. */
import type { ApiObject } from '../../api/object.ts';
import type { Ms } from '../../kernel/index.ts';
import { lanes } from '../../lesson/subject/forms/lanes.ts';
import type { Run } from '../../lib/picture/lanes.ts';
import { buildRun } from '../../trace/lanes/build-run.ts';
import { ownerUidOf } from '../../trace/lanes/scope.ts';
import type { Track, Tracks } from '../../trace/lanes/tracks.ts';
import { isInfrastructureNamespace } from '../../views/reference-views.ts';

export interface RecordedSpan {
  readonly tracks: Tracks;
  readonly from: Ms;
  readonly to: Ms;
}

/** More would leave no room for their Pods. */
const maxWorkloads = 2;

function topOwnerOf(track: Track, tracks: Tracks): Track {
  const owner = tracks.objects.get(ownerUidOf(track) ?? '');
  // An ownerReference may form a cycle.
  return owner && owner.createdAt < track.createdAt ? topOwnerOf(owner, tracks) : track;
}

/** Returns the user's workloads whose Pods changed most. */
function changedWorkloads(spans: readonly RecordedSpan[]): ApiObject[] {
  const found = new Map<string, { object: ApiObject; changes: number }>();
  for (const { tracks, from, to } of spans)
    for (const track of tracks.objects.values()) {
      const { kind, metadata } = track.object;
      if (kind !== 'Pod' || isInfrastructureNamespace(metadata.namespace ?? '')) continue;
      const changes = track.versions.filter(({ at }) => at >= from && at <= to).length;
      const { object } = topOwnerOf(track, tracks);
      const id = `${object.kind}/${metadata.namespace}/${object.metadata.name}`;
      if (changes > 0) found.set(id, { object, changes: changes + (found.get(id)?.changes ?? 0) });
    }
  return [...found.values()]
    .sort((a, b) => b.changes - a.changes)
    .slice(0, maxWorkloads)
    .map(({ object }) => object);
}

/** Returns a run for each span, or none if no Pod changed. */
export function lanesOfBranches(spans: readonly RecordedSpan[]): Run[] {
  const objects = changedWorkloads(spans);
  const fields = new Set(lanes.defaultFields);
  return objects.length === 0
    ? []
    : spans.map(
        ({ tracks, from, to }) =>
          buildRun(tracks, { objects, fields, from, to, zero: from, endsAtRest: true }).run,
      );
}
