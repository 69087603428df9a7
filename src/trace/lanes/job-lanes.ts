/** The lanes of Jobs and CronJobs. */
import type { Ms } from '../../kernel/index.ts';
import type { Sign } from '../../lib/picture/lanes.ts';
import { say } from '../../lib/picture/words/tracks.ts';
import type { JobFacts } from './facts.ts';
import type { PodLife } from './pod-life.ts';
import { type JobTrack, ownerUidOf, type Scope } from './scope.ts';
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

function jobState({ state, reason, succeeded }: JobFacts, job: JobTrack, source: Source): State {
  const { completions = 1, backoffLimit } = job.object.spec;
  if (state === 'Complete') return { tone: 'quiet', label: state, badge: 'finished' };
  if (state === 'Suspended') return { tone: 'waiting', label: state };
  if (state !== 'Failed')
    return {
      tone: 'ready',
      label: completions > 1 ? say('done', succeeded, completions) : say('running'),
    };
  const cause = reason === 'BackoffLimitExceeded' ? `backoffLimit: ${backoffLimit}` : reason;
  const label = cause && !source.hidesCauses ? say('jobFailed', cause) : state;
  return { tone: 'failed', label, badge: 'finished' };
}

/** The controller waits 10 s after the first failure, and twice as long after each further one. It counts in whole seconds. */
const isBackOff = (ms: Ms): boolean =>
  [10, 20, 40, 80, 160, 320, 600].some((seconds) => Math.abs(ms - seconds * 1000) < 2_500);

export function jobSketch(job: JobTrack, lives: readonly PodLife[], source: Source): Sketch {
  const { now } = source;
  const { spec, metadata } = job.object;
  const lane = laneOf(job);
  const versions = job.versions.filter(({ at }) => at <= now);
  const bars = barsOf(timesOf(versions), endOf(job, now), (at) => {
    const facts = lastAt(versions, at)?.facts;
    return facts && jobState(facts, job, source);
  });
  const end = job.end && job.end.at <= now ? job.end : undefined;
  const isReplaced = end?.because?.[0] === '{} replaces it';
  const label = isReplaced ? 'concurrencyPolicy: Replace' : say('deleted');
  const signs: Sign[] = end ? [{ at: end.at, shape: 'event', label, badge: 'deleted' }] : [];
  const gaps: FoundGap[] = [];
  const finish = versions.find(({ facts }) => facts.state && facts.state !== 'Suspended');
  if (finish?.facts.reason === 'DeadlineExceeded') {
    const label = `activeDeadlineSeconds: ${spec.activeDeadlineSeconds}`;
    const to = Math.min(finish.at, job.createdAt + (spec.activeDeadlineSeconds ?? 0) * 1000);
    gaps.push({ kind: 'deadline', lane: lane.id, from: job.createdAt, to, label });
  }
  const ttl = spec.ttlSecondsAfterFinished;
  if (finish && end && ttl !== undefined && Math.abs(end.at - finish.at - ttl * 1000) < 2_000) {
    const label = `ttlSecondsAfterFinished: ${ttl}`;
    gaps.push({ kind: 'ttl', lane: lane.id, from: finish.at, to: end.at, label });
  }
  const own = lives.filter(({ track }) => ownerUidOf(track) === metadata.uid);
  for (const { track } of own) {
    const exits = own.flatMap(({ runs }) =>
      runs.flatMap(({ exit }) => (exit?.code ? exit.at : [])),
    );
    const from = Math.max(...exits.filter((at) => at <= track.createdAt));
    if (!isBackOff(track.createdAt - from)) continue;
    const label = say('backOff');
    gaps.push({ kind: 'back-off', lane: laneIdOf(track), from, to: track.createdAt, label });
  }
  return { lanes: [{ ...lane, bars, signs }], gaps };
}

export function cronJobSketch(cronJob: Scope['cronJobs'][number], source: Source): Sketch {
  const { now, jobs } = source;
  const lane = laneOf(cronJob);
  const { versions, object } = cronJob;
  const scheduled = jobs.filter(
    (job) =>
      ownerUidOf(job) === object.metadata.uid &&
      job.versions[0]?.because?.[0] === 'the schedule of {} says {}',
  );
  const bars = barsOf(timesOf(versions), endOf(cronJob, now), (at) => {
    const facts = lastAt(versions, at)?.facts;
    return facts?.isSuspended
      ? { tone: 'waiting', label: 'suspend: true' }
      : { tone: 'quiet', label: facts?.schedule };
  });
  const gaps = scheduled.slice(1).map((job, index): FoundGap => {
    const previous = scheduled[index] as JobTrack;
    const { createdAt: to } = job;
    const finishedAt = previous.versions.find(({ facts }) => facts.state)?.at ?? -Infinity;
    const hasWaited = object.spec.concurrencyPolicy === 'Forbid' && Math.abs(to - finishedAt) < 500;
    const label = hasWaited
      ? say('waitsForJob')
      : `schedule: ${lastAt(versions, to)?.facts.schedule}`;
    const from = previous.createdAt;
    return { kind: 'schedule', lane: laneIdOf(job), from, to, label, isHarmful: hasWaited };
  });
  const signs = scheduled.map(({ createdAt: at }): Sign => ({
    at,
    shape: 'event',
    badge: 'created',
  }));
  return {
    lanes: [{ ...lane, bars, signs }],
    arrows: scheduled.map((job) => arrow(lane.id, job.createdAt, laneIdOf(job), job.createdAt)),
    gaps,
  };
}
