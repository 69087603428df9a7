/** The lane of the component that has failed with an object: its attempts, and the waits between them. */
import { keyOf } from '../../api/object.ts';
import type { RetryReport } from '../../k8s/client/retry-report.ts';
import type { Ms } from '../../kernel/index.ts';
import type { Sign } from '../../lib/picture/lanes.ts';
import { say } from '../../lib/picture/words/tracks.ts';
import {
  barsOf,
  endOf,
  type FoundGap,
  laneIdOf,
  lastAt,
  type Sketch,
  type Source,
  type State,
  timesOf,
} from './sketch.ts';
import { retryKeyOf, type Timed, type Track } from './tracks.ts';

/** A controller's first waits last milliseconds. */
const shortestGapMs = 500;

/** `exceeded quota`, or `0/3 nodes are available` */
const problemOf = (error: string): string =>
  (error.split('is forbidden: ').at(-1) ?? '').split(':')[0]?.slice(0, 40) ?? '';

function stateAt(reports: readonly Timed<RetryReport>[], at: Ms): State | undefined {
  const record = lastAt(reports, at)?.record;
  if (record === undefined || record.step === 'succeeded') return undefined;
  if (record.dueAt !== undefined)
    return at < record.dueAt ? { tone: 'warning', label: say('backOff') } : undefined;
  return record.step === 'failed' ? { tone: 'waiting', label: say('waitsForChange') } : undefined;
}

export function retrySketch(track: Track, { tracks, now, hidesCauses }: Source): Sketch {
  const { kind } = track.object;
  const component = kind === 'Pod' ? 'kube-scheduler' : `${kind.toLowerCase()}-controller`;
  const end = endOf(track, now);
  const reports = (
    tracks.retries.get(retryKeyOf(track.cluster, component, keyOf(track.object))) ?? []
  ).filter(({ at }) => at >= track.createdAt && at <= end);
  if (reports.length === 0) return {};
  const lane = `retries/${laneIdOf(track)}`;
  const failures = reports.filter(({ record }) => record.step === 'failed');
  const signs = reports.map((report): Sign => {
    const { step, detail, dueAt } = report.record;
    const { at } = report;
    if (step === 'woken')
      return { at, shape: 'event', label: dueAt === undefined ? detail : say('tooSoon', detail) };
    if (step === 'succeeded') return { at, shape: 'success' };
    const isLabelled = report === failures.at(-1) && !hidesCauses;
    return { at, shape: 'failure', label: isLabelled ? problemOf(detail) : undefined };
  });
  const binding = track.versions.find(({ at, facts }) => facts['node'] && at <= end);
  if (binding)
    signs.push({
      at: binding.at,
      shape: 'success',
      label: say('chooses', `${binding.facts['node']}`),
    });
  const gaps = reports.flatMap(({ at, record: { dueAt } }, index): FoundGap[] => {
    const from = lastAt(failures, at)?.at;
    if (dueAt === undefined || from === undefined || dueAt - from < shortestGapMs) return [];
    const to = Math.min(dueAt, reports[index + 1]?.at ?? end);
    const seconds = Math.round((dueAt - from) / 1000);
    const isLast = !reports.slice(index + 1).some(({ record }) => record.dueAt !== undefined);
    const label =
      to === now ? say('runningBackOff', seconds) : say(isLast ? 'doublingBackOff' : 'backOff');
    return [{ kind: 'back-off', lane, from, to, label }];
  });
  const times = [...timesOf(reports), ...reports.map(({ record }) => record.dueAt)];
  const bars = barsOf(times, binding?.at ?? end, (at) => stateAt(reports, at));
  return { lanes: [{ id: lane, caption: say('attempts'), name: component, bars, signs }], gaps };
}
