/** Reads the instances of a chart on one machine, in that machine's thread. */
import type { AnyStateMachine } from 'xstate';
import { ChartGroup, type ChartTransition, type Site } from '../../../kernel/index.ts';
import type { ChartCounts, ChartInstanceView, ChartScope } from '../statechart-data.ts';
import { describeInstance, isInScope, matchesAny } from './scope.ts';

/** How many instances are listed. */
export const maxInstances = 30;

export interface ChartReading extends ChartCounts {
  /** The instances that moved last, and the chosen one. */
  readonly instances: readonly ChartInstanceView[];
  readonly total: number;
}

/** An instance, in a group or on its own. */
interface LiveInstance {
  readonly transitions: readonly ChartTransition[];
  readonly isRunning: boolean;
  readonly isKept: boolean;
  /** Absent in a group, which counts for all its instances together. */
  readonly entries?: Iterable<readonly [string, number]>;
  due(): Iterable<readonly [string, number]>;
}

type AnyGroup = ChartGroup<AnyStateMachine>;

const lastOf = ({ transitions }: LiveInstance) => transitions.at(-1) as ChartTransition;

/** @param chosen the id of an instance that must be listed. */
export function readChart(site: Site, scope: ChartScope, chosen?: string): ChartReading {
  const groups = groupsOf(site, scope);
  const instances = [...groups.flatMap(instancesOf), ...loggedInstances(site, scope.chart)].filter(
    (each) => isInScope(lastOf(each), site.index, scope) && (each.isKept || !scope.isOwnOnly),
  );
  const listed = instances
    .toSorted((a, b) => lastOf(b).at - lastOf(a).at || lastOf(b).instance - lastOf(a).instance)
    .filter(
      (each, rank) => rank < maxInstances || `${site.index}/${lastOf(each).instance}` === chosen,
    );
  const isRecentOnly = groups.length > 0 && (scope.keys !== undefined || scope.isOwnOnly === true);
  const entries = (): (readonly [string, number])[] => {
    if (isRecentOnly)
      return instances.flatMap((each) => each.transitions.map(({ to }) => once(to)));
    if (groups.length > 0) return groups.flatMap((group) => [...group.entries]);
    if (scope.subjects === undefined) return [...(site.chartLogs.get(scope.chart)?.entries ?? [])];
    return instances.flatMap((each) => [...(each.entries ?? [])]);
  };
  return {
    instances: listed.map((each) => ({
      ...describeInstance(each.transitions, site.index, site.name),
      isRunning: each.isRunning,
      timers: Object.fromEntries(each.due()),
    })),
    total: instances.length,
    counts: sumByKey(
      instances.filter((each) => each.isRunning).map((each) => once(lastOf(each).to)),
    ),
    entries: sumByKey(entries()),
    isRecentOnly,
  };
}

/** Returns each work queue's subject, with the number of users' keys that it has handled since a time. */
export function readQueueActivity(site: Site, since: number): [subject: string, keys: number][] {
  const isOfUser = ({ key, at }: ChartTransition): boolean =>
    at >= since && key.includes('/') && !key.startsWith('kube-');
  return groupsOf(site, { chart: 'work-queue-key' }).map((group) => [
    group.options.subject,
    instancesOf(group).map(lastOf).filter(isOfUser).length,
  ]);
}

const groupsOf = (site: Site, { chart, subjects }: ChartScope): AnyGroup[] =>
  [...site.activeReceivers].filter(
    (each): each is AnyGroup =>
      each instanceof ChartGroup &&
      each.options.chart.machine.id === chart &&
      matchesAny(each.options.subject, subjects),
  );

const once = (state: string) => [state, 1] as const;

export function sumByKey(pairs: readonly (readonly [string, number])[]): Record<string, number> {
  const sums: Record<string, number> = {};
  for (const [key, count] of pairs) sums[key] = (sums[key] ?? 0) + count;
  return sums;
}

function instancesOf({ running, finished, last }: AnyGroup): LiveInstance[] {
  // A world that is only checked logs no transitions.
  return [...new Set([...running, ...finished, ...(last ? [last] : [])])]
    .filter(({ transitions }) => transitions.length > 0)
    .map((instance) => ({
      transitions: instance.transitions,
      isRunning: running.has(instance),
      isKept: instance.isKept,
      due: () => instance.due,
    }));
}

function loggedInstances({ chartLogs }: Site, chart: string): LiveInstance[] {
  const logs = chartLogs.get(chart);
  if (logs === undefined) return [];
  return [...logs.running, ...logs.finished]
    .filter(({ transitions }) => transitions.length > 0)
    .map((log) => ({
      transitions: log.transitions,
      isRunning: logs.running.has(log),
      isKept: true,
      entries: log.entries,
      due: () => [...log.timers].map(([type, { at }]) => [type, at] as const),
    }));
}
