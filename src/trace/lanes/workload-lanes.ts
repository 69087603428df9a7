/** The lanes of a workload's replicas, of its autoscaler, and of its disruption budget. */
import { amountOf } from '../../api/kinds/pod/queries.ts';
import type { HorizontalPodAutoscaler } from '../../api/types.gen.ts';
import type { Ms } from '../../kernel/index.ts';
import type { Lane, Sign, Value } from '../../lib/picture/lanes.ts';
import { say } from '../../lib/picture/words/tracks.ts';
import type { AutoscalerFacts } from './facts.ts';
import { type AutoscalerTrack, type Scope, scales, type WorkloadTrack } from './scope.ts';
import {
  arrow,
  barsOf,
  changesIn,
  endOf,
  followsAtOnce,
  type FoundGap,
  laneIdOf,
  laneOf,
  lastAt,
  reactionMs,
  type Sketch,
  type Source,
  type State,
  timesOf,
} from './sketch.ts';
import type { Version } from './tracks.ts';

const countsOf = <F>(versions: readonly Version<F>[], read: (facts: F) => number | undefined) =>
  changesIn(
    versions.flatMap(({ at, facts }): Value[] => {
      const value = read(facts);
      return value === undefined ? [] : [{ at, value, label: `${value}` }];
    }),
  );

/** Returns the writes that changed its replicas. */
const scalingsOf = ({ versions }: WorkloadTrack) =>
  versions.flatMap(({ at, facts: { wanted = 0 }, because }, index) => {
    const before = versions[index - 1]?.facts.wanted ?? wanted;
    return before === wanted ? [] : { at, because, isUp: wanted > before };
  });

export function workloadSketch(workload: WorkloadTrack, source: Source): Sketch {
  const { fields, autoscalers, now } = source;
  const { versions, object } = workload;
  const lane = laneOf(workload);
  const lanes: Lane[] = [];
  if (fields.has('replicas') || autoscalers.some((each) => scales(each, workload)))
    lanes.push({
      ...lane,
      caption: say('replicas'),
      values: countsOf(versions, ({ wanted }) => wanted),
      signs: scalingsOf(workload).map(({ at, isUp }): Sign => ({
        at,
        shape: 'event',
        badge: isUp ? 'scaled-up' : 'scaled-down',
      })),
    });
  const id = `${lane.id}/ready`;
  const stuck = versions.filter(
    ({ at, facts }, index) => at <= now && facts.isStuck && !versions[index - 1]?.facts.isStuck,
  );
  if (fields.has('ready'))
    lanes.push({
      ...lane,
      id,
      caption: say('readyPods'),
      values: countsOf(versions, ({ ready }) => ready),
      signs: stuck.map(({ at }) => ({ at, shape: 'event', label: 'ProgressDeadlineExceeded' })),
    });
  const gaps = stuck.map(({ at, previousWriteAt = at }): FoundGap => ({
    kind: 'deadline',
    lane: id,
    from: previousWriteAt,
    to: at,
    label: `progressDeadlineSeconds: ${object.spec.progressDeadlineSeconds}`,
  }));
  return { lanes, gaps };
}

export const budgetLane = (budget: Scope['budgets'][number]): Lane => ({
  ...laneOf(budget),
  caption: say('allowedDisruptions'),
  values: countsOf(budget.versions, ({ allowed }) => allowed),
});

type AutoscalerSpec = HorizontalPodAutoscaler['spec'];

const metricOf = ({ metrics: [metric] = [] }: AutoscalerSpec) =>
  metric?.resource ?? metric?.containerResource;

/** @param load a percentage, or a quantity. */
function valueOf(resource: string, load: number | string): Omit<Value, 'at'> {
  if (typeof load === 'number') return { value: load, label: `${load}%` };
  const value = Math.round(amountOf(resource, load) / (resource === 'cpu' ? 1 : 2 ** 20));
  return { value, label: `${value}${resource === 'cpu' ? 'm' : 'Mi'}` };
}

function decisionOf(
  facts: AutoscalerFacts,
  spec: AutoscalerSpec,
  source: Source,
): State | undefined {
  const { able, limit, problem } = facts;
  if (problem !== undefined) {
    const isRequest = !source.hidesCauses && problem.includes('missing request');
    return { tone: 'failed', label: say(isRequest ? 'noRequest' : 'noMetrics') };
  }
  if (able === undefined) return undefined;
  if (source.hidesCauses) return { tone: 'quiet' };
  if (able === 'ScaleDownStabilized' || able === 'ScaleUpStabilized')
    return { tone: 'waiting', label: say(able === 'ScaleUpStabilized' ? 'waitsUp' : 'waitsDown') };
  if (limit === 'TooManyReplicas')
    return { tone: 'warning', label: `maxReplicas: ${spec.maxReplicas}` };
  if (limit === 'TooFewReplicas')
    return { tone: 'quiet', label: `minReplicas: ${spec.minReplicas ?? 1}` };
  if (limit !== undefined) return { tone: 'waiting', label: say('limitsStep') };
  return { tone: 'ready', label: say('followsLoad') };
}

export function autoscalerSketch(autoscaler: AutoscalerTrack, source: Source): Sketch {
  const { now, workloads } = source;
  const versions = autoscaler.versions.filter(({ at }) => at <= now);
  const specAt = (at: Ms): AutoscalerSpec =>
    (versions.findLast((each) => each.at <= at && each.spec)?.spec as AutoscalerSpec | undefined) ??
    autoscaler.object.spec;
  const { name: resource = '', target } = metricOf(specAt(now)) ?? {};
  const goal = target?.averageUtilization ?? target?.averageValue;
  const lane = laneOf(autoscaler);
  const load: Lane = {
    ...lane,
    id: `${lane.id}/load`,
    caption: goal === undefined ? undefined : say('target', valueOf(resource, goal).label),
    name: say(resource === 'memory' ? 'memoryUse' : 'cpuUse'),
    values: changesIn(
      versions.flatMap(({ at, facts }) =>
        facts.load === undefined ? [] : { at, ...valueOf(resource, facts.load) },
      ),
    ),
  };
  const bars = barsOf(timesOf(versions), endOf(autoscaler, now), (at) => {
    const facts = lastAt(versions, at)?.facts;
    return facts && decisionOf(facts, specAt(at), source);
  });
  const workload = workloads.findLast((each) => scales(autoscaler, each));
  const scalings = (workload ? scalingsOf(workload) : []).filter(
    ({ at, because }) =>
      at <= now && because?.[0] === '{}: {}' && because[1] === autoscaler.object.metadata.name,
  );
  const gaps = versions.flatMap(({ at: from, facts: { able } }, index): FoundGap[] => {
    if (!able?.endsWith('Stabilized') || versions[index - 1]?.facts.able === able) return [];
    const isUp = able === 'ScaleUpStabilized';
    const end = versions.slice(index).find(({ facts }) => facts.able !== able)?.at;
    const scaled = scalings.find((each) => each.isUp === isUp && followsAtOnce(each.at, end ?? -1));
    if (end !== undefined && scaled === undefined) return [];
    const { behavior } = specAt(from);
    const seconds = behavior?.[isUp ? 'scaleUp' : 'scaleDown']?.stabilizationWindowSeconds ?? 300;
    const label = say(isUp ? 'keepsLowest' : 'keepsHighest', seconds);
    return [{ kind: 'stabilization', lane: lane.id, from, to: scaled?.at ?? now, label }];
  });
  const isByLoad = ({ at, because }: (typeof scalings)[number]): boolean =>
    `${because?.[2]}`.endsWith(' target') && !gaps.some(({ to }) => Math.abs(to - at) < reactionMs);
  return {
    lanes: [load, { ...lane, caption: say('autoscaler'), bars }],
    arrows: scalings.map((each) =>
      arrow(
        isByLoad(each) ? load.id : lane.id,
        each.at,
        workload ? laneIdOf(workload) : '',
        each.at,
      ),
    ),
    gaps,
  };
}
