/** Finds what one Pod's change made its owner do to another: replace it, go on with a rollout, start the next ordinal. */
import type { Ms } from '../../kernel/index.ts';
import type { Cause } from '../../lib/picture/lanes.ts';
import { say } from '../../lib/picture/words/tracks.ts';
import { type PodLife, readyTimesOf } from './pod-life.ts';
import { ownerUidOf, type WorkloadTrack } from './scope.ts';
import {
  arrow,
  followsAtOnce,
  type FoundGap,
  laneIdOf,
  reactionMs,
  type Sketch,
  type Source,
} from './sketch.ts';
import type { Track } from './tracks.ts';

const ownerOf = (track: Track | undefined, { tracks }: Source): Track | undefined =>
  track && tracks.objects.get(ownerUidOf(track) ?? '');

/** Returns its Deployment, or else its owner. */
function workloadOf({ track }: PodLife, source: Source): WorkloadTrack | undefined {
  const owner = ownerOf(track, source);
  const found = owner?.object.kind === 'ReplicaSet' ? (ownerOf(owner, source) ?? owner) : owner;
  return found as WorkloadTrack | undefined;
}

const isByOwner = ({ deletion }: PodLife): boolean =>
  /wants|old template/.test(deletion?.because?.[0] ?? '');

/** Returns when the workload first counted the Pod as available, if `minReadySeconds` delayed that. */
function availableAt(readyAt: Ms, { object, versions }: WorkloadTrack): Ms | undefined {
  const dueAt = readyAt + (object.spec.minReadySeconds ?? 0) * 1000;
  if (dueAt === readyAt) return undefined;
  // A controller may look again only after another whole wait.
  return versions.find(
    ({ at, facts }, index) =>
      at > dueAt - 1500 &&
      at < 2 * dueAt - readyAt + 1500 &&
      facts.available > (versions[index - 1]?.facts.available ?? 0),
  )?.at;
}

function sketchOfWorkload(workload: WorkloadTrack, lives: readonly PodLife[]): Sketch {
  const arrows: Cause[] = [];
  const gaps: FoundGap[] = [];
  const { spec } = workload.object;
  const isOrdered =
    (spec as { podManagementPolicy?: string }).podManagementPolicy === 'OrderedReady';
  const replaced = new Set<PodLife>();
  const available = lives.flatMap((life) => {
    const [readyAt] = readyTimesOf(life);
    if (readyAt === undefined) return [];
    const lane = laneIdOf(life.track);
    const at = availableAt(readyAt, workload);
    const label = `minReadySeconds: ${spec.minReadySeconds}`;
    if (at !== undefined) gaps.push({ kind: 'min-ready', lane, from: readyAt, to: at, label });
    return { life, lane, readyAt, at: at ?? readyAt };
  });
  for (const life of lives) {
    const { track, deletion } = life;
    const lane = laneIdOf(track);
    const { createdAt } = track;
    // A controller writes its status just after it has acted.
    const availableBefore = (at: Ms) => {
      const found = available.findLast(
        (each) => each.life !== life && each.readyAt <= at && Math.abs(each.at - at) <= reactionMs,
      );
      return found && { ...found, at: Math.min(found.at, at) };
    };
    const lost = lives.find(
      (other) =>
        !replaced.has(other) &&
        !isByOwner(other) &&
        ownerUidOf(other.track) === ownerUidOf(track) &&
        followsAtOnce(other.deletion?.at, createdAt),
    );
    const previous = isOrdered ? availableBefore(createdAt) : undefined;
    if (previous) {
      arrows.push(arrow(previous.lane, previous.at, lane, createdAt));
      const { createdAt: from, object } = previous.life.track;
      const label = say('waitsForPod', object.metadata.name);
      gaps.push({ kind: 'order', lane, from, to: createdAt, label });
    } else if (lost?.deletion && laneIdOf(lost.track) !== lane) {
      replaced.add(lost);
      arrows.push(arrow(laneIdOf(lost.track), lost.deletion.at, lane, createdAt));
    }
    if (!deletion || !isByOwner(life)) continue;
    const successor = availableBefore(deletion.at);
    const gone = lives.find((each) => followsAtOnce(each.track.end?.at, deletion.at))?.track;
    if (successor) arrows.push(arrow(successor.lane, successor.at, lane, deletion.at));
    else if (isOrdered && gone?.end && gone !== track)
      arrows.push(arrow(laneIdOf(gone), gone.end.at, lane, deletion.at));
  }
  return { arrows, gaps };
}

export function orderSketches(lives: readonly PodLife[], source: Source): Sketch[] {
  const workloads = new Set(lives.flatMap((life) => workloadOf(life, source) ?? []));
  return [...workloads]
    .filter(({ versions }) => versions[0]?.facts.wanted !== undefined)
    .map((workload) =>
      sketchOfWorkload(
        workload,
        lives.filter((life) => workloadOf(life, source) === workload),
      ),
    );
}
