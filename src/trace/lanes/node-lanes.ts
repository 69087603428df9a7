/** The lane of a node: what the control plane believes, and whether that is true. */
import type { Ms } from '../../kernel/index.ts';
import type { Cause, Sign } from '../../lib/picture/lanes.ts';
import { say } from '../../lib/picture/words/tracks.ts';
import { outagesOf } from './machine-state.ts';
import type { PodLife } from './pod-life.ts';
import type { NodeTrack } from './scope.ts';
import {
  arrow,
  barsOf,
  endOf,
  type FoundGap,
  laneIdOf,
  laneOf,
  lastAt,
  type Sketch,
  type Source,
  type State,
  timesOf,
} from './sketch.ts';

const silentWords = { off: 'offButReady', cut: 'cutButReady', stopped: 'stoppedButReady' } as const;

/** A provider deletes a Node within this time after it has stopped its machine. */
const removalMs = 3_000;

function heartbeatsOf({ object: node }: NodeTrack, { all, now }: Source): Ms[] {
  const lease = all.findLast(
    ({ object: { kind, metadata } }) =>
      kind === 'Lease' &&
      metadata.namespace === 'kube-node-lease' &&
      metadata.name === node.metadata.name,
  );
  return (lease?.renewals ?? []).filter((at) => at <= now);
}

export function nodeSketch(node: NodeTrack, lives: readonly PodLife[], source: Source): Sketch {
  const { tracks, now, fields, hidesCauses } = source;
  const { name } = node.object.metadata;
  const lane = laneIdOf(node);
  const versions = node.versions.filter(({ at }) => at <= now);
  const outages = hidesCauses ? [] : outagesOf(tracks, name, 'kubelet');
  const isBeingRemoved = (at: Ms): boolean => (node.end?.at ?? Infinity) - at < removalMs;
  const stateAt = (at: Ms): State | undefined => {
    const facts = lastAt(versions, at)?.facts;
    const outage = lastAt(outages, at)?.outage;
    if (facts === undefined) return undefined;
    if (facts.ready !== 'True') return { tone: 'failed', label: 'NotReady', badge: 'not-ready' };
    if (outage && !isBeingRemoved(at))
      return { tone: 'warning', label: say(silentWords[outage]), badge: 'silent' };
    if (facts.isCordoned) return { tone: 'waiting', label: say('cordoned') };
    return { tone: 'ready', label: 'Ready' };
  };
  const heartbeats = heartbeatsOf(node, source);
  const signs: Sign[] = fields.has('heartbeats')
    ? heartbeats.map((at) => ({ at, shape: 'success' }))
    : [];
  const gaps: FoundGap[] = [];
  const arrows: Cause[] = [];
  const taintTimes: Ms[] = [];
  versions.forEach(({ at, facts, because }, index) => {
    const before = versions[index - 1]?.facts;
    if (facts.taints && before?.taints === '') {
      taintTimes.push(at);
      signs.push({ at, shape: 'event', label: say('tainted'), badge: 'tainted' });
    }
    const from = heartbeats.findLast((each) => each < at);
    if (because?.[0] !== 'no sign of life from {} for {} s' || from === undefined) return;
    gaps.push({ kind: 'node-grace', lane, from, to: at, label: say('nodeGrace', because[2]) });
  });
  const lastHeard = heartbeats.at(-1);
  if (lastHeard !== undefined && stateAt(now)?.badge === 'silent')
    gaps.push({ kind: 'node-grace', lane, from: lastHeard, to: now, label: say('noHeartbeat') });
  for (const { track, deletion } of lives) {
    const from = taintTimes.findLast((at) => at <= (deletion?.at ?? 0));
    const isEvicted = deletion?.because?.[0] === '{} tolerates the taints of {} no longer';
    if (!isEvicted || from === undefined || track.object.spec.nodeName !== name) continue;
    const taints = lastAt(versions, deletion.at)?.facts.taints.split(' ') ?? [];
    const seconds = track.object.spec.tolerations?.find(
      ({ key, effect }) => effect !== 'NoSchedule' && (!key || taints.includes(key)),
    )?.tolerationSeconds;
    const pod = laneIdOf(track);
    const label = `tolerationSeconds: ${seconds}`;
    // A toleration without time leaves nothing to measure.
    if (seconds) gaps.push({ kind: 'toleration', lane: pod, from, to: deletion.at, label });
    arrows.push(arrow(lane, from, pod, seconds ? from : deletion.at));
  }
  const bars = barsOf(timesOf([...versions, ...outages]), endOf(node, now), stateAt);
  return { lanes: [{ ...laneOf(node), key: `machine/${name}`, bars, signs }], gaps, arrows };
}
