/** The lanes of Jobs and CronJobs. */
import { backoffMs } from '../../k8s/controllers/job/pod-plan.ts';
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

function jobState({ state, succeeded }: JobFacts, job: JobTrack): State {
  const { completions = 1 } = job.object.spec;
  if (state === 'Complete') return { tone: 'quiet', label: state, badge: 'finished' };
  if (state === 'Failed') return { tone: 'failed', label: state, badge: 'finished' };
  if (state === 'Suspended') return { tone: 'waiting', label: state };
  const label = completions > 1 ? say('done', succeeded, completions) : say('running');
  return { tone: 'ready', label };
}

/** The controller counts from times in whole seconds, and handles a Pod's change a second late. */
const toleranceMs = 2_500;

/** Returns what each Pod of a Job waited for: the back-off after a failure, or the end of another Pod. */
function waitsOf(job: JobTrack, own: readonly PodLife[]): FoundGap[] {
  const { parallelism = 1, completions = 1 } = job.object.spec;
  const ends = own
    .flatMap(({ track, runs }) => {
      const phase = track.object.status?.phase;
      const at = runs.at(-1)?.exit?.at;
      return at !== undefined && phase !== 'Running' ? { at, hasFailed: phase === 'Failed' } : [];
    })
    .sort((a, b) => a.at - b.at);
  return own.flatMap(({ track }): FoundGap[] => {
    const [lane, to] = [laneIdOf(track), track.createdAt];
    const earlier = ends.filter(({ at }) => at <= to);
    const from: Ms | undefined = earlier.at(-1)?.at;
    if (from === undefined) return [];
    const failures = earlier.length - 1 - earlier.findLastIndex(({ hasFailed }) => !hasFailed);
    if (failures > 0 && Math.abs(to - from - backoffMs(failures, 0, 0)) < toleranceMs)
      return [{ kind: 'back-off', lane, from, to, label: say('backOff') }];
    if (failures > 0 || completions <= parallelism || to - from > 2 * toleranceMs) return [];
    const label = say('waitsForPlace', parallelism);
    return [{ kind: 'order', lane, from: job.createdAt, to, label }];
  });
}

export function jobSketch(job: JobTrack, lives: readonly PodLife[], source: Source): Sketch {
  const { now } = source;
  const { spec, metadata } = job.object;
  const lane = laneOf(job);
  const versions = job.versions.filter(({ at }) => at <= now);
  const bars = barsOf(timesOf(versions), endOf(job, now), (at) => {
    const facts = lastAt(versions, at)?.facts;
    return facts && jobState(facts, job);
  });
  const end = job.end && job.end.at <= now ? job.end : undefined;
  const isReplaced = end?.because?.[0] === '{} replaces it';
  const label = isReplaced ? 'concurrencyPolicy: Replace' : say('deleted');
  const signs: Sign[] = end ? [{ at: end.at, shape: 'event', label, badge: 'deleted' }] : [];
  const gaps: FoundGap[] = [];
  const finish = versions.find(({ facts }) => facts.state && facts.state !== 'Suspended');
  if (finish?.facts.state === 'Failed' && !source.hidesCauses) {
    const { reason = '' } = finish.facts;
    const cause = reason === 'BackoffLimitExceeded' ? `backoffLimit: ${spec.backoffLimit}` : reason;
    signs.unshift({
      at: finish.at,
      shape: 'event',
      tone: 'failed',
      label: say('jobFailed', cause),
    });
  }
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
  return { lanes: [{ ...lane, bars, signs }], gaps: [...gaps, ...waitsOf(job, own)] };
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
