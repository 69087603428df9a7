/**
 * Keeps the latest transitions of statecharts that run on their own, outside a `ChartGroup`, so that
 * the page can show them. Transitions are reported but not hashed.
 */
import type { ChartEvent } from './chart.ts';
import type { Ms } from './time.ts';
import type { TraceRecord } from './trace.ts';

/** The parts of a site that a log uses. */
interface LoggingSite {
  readonly now: Ms;
  readonly chartLogs: Map<string, ChartLogs>;
  chartInstanceCount: number;
  report(record: TraceRecord): void;
}

/** The report of one transition of one instance. */
export type ChartTransition = {
  readonly type: 'transition';
  readonly at: Ms;
  readonly chart: string;
  /** The group's subject, such as `controller replicaset-controller`, or a single chart's own. */
  readonly subject: string;
  /** The instance's key in its group, such as `default/web`. Empty outside a group. */
  readonly key: string;
  /** The instance's number, which is unique on its site. */
  readonly instance: number;
  /** False if the instance is forgotten when it finishes, as a component's API request is. */
  readonly isKept: boolean;
  /** Empty when the instance starts. */
  readonly from: string;
  readonly to: string;
  /** The type of the event that caused it. */
  readonly event: string;
  /** The event's facts, in Kubernetes' own words, such as `Pod default/web-1 deleted`. */
  readonly detail: string;
};

/** The logs of one chart on one site. */
export interface ChartLogs {
  readonly running: Set<ChartLog>;
  /** The latest instances that have finished or were stopped, oldest first. */
  readonly finished: ChartLog[];
  /** How often each state has been entered, by all instances so far. */
  readonly entries: EntryCounts;
}

/** The parts of a chart that a log uses. */
interface LoggedChart {
  readonly id: string;
  readonly paths: readonly string[];
}

/** Counts how often each state of a chart has been entered. */
export class EntryCounts implements Iterable<[state: string, count: number]> {
  private readonly paths: readonly string[];
  private readonly counts: number[];

  constructor({ paths }: LoggedChart) {
    this.paths = paths;
    this.counts = paths.map(() => 0);
  }

  /** @param index the state's index in the chart's `paths`. */
  add(index: number): void {
    (this.counts[index] as number) += 1;
  }

  *[Symbol.iterator](): Iterator<[string, number]> {
    for (const [index, count] of this.counts.entries())
      if (count > 0) yield [this.paths[index] as string, count];
  }
}

/** How many of its latest transitions an instance keeps, at least. */
export const keptTransitions = 12;
/** How many finished instances of each chart a site keeps. */
const keptInstances = 20;

/** The log of one instance. */
export class ChartLog {
  readonly subject: string;
  /** The latest transitions, oldest first. */
  readonly transitions: ChartTransition[] = [];
  /** How often this instance has entered each state. */
  readonly entries: EntryCounts;
  /** Its active timers, by their event's type. */
  readonly timers: Iterable<readonly [string, { readonly at: Ms }]>;
  private readonly site: LoggingSite;
  private readonly chart: string;
  private readonly instance: number;
  private readonly logs: ChartLogs;

  constructor(site: LoggingSite, chart: LoggedChart, subject: string, timers: ChartLog['timers']) {
    this.site = site;
    this.chart = chart.id;
    this.entries = new EntryCounts(chart);
    this.subject = subject;
    this.timers = timers;
    this.instance = ++site.chartInstanceCount;
    let logs = site.chartLogs.get(chart.id);
    if (logs === undefined) {
      logs = { running: new Set(), finished: [], entries: new EntryCounts(chart) };
      site.chartLogs.set(chart.id, logs);
    }
    this.logs = logs;
    this.logs.running.add(this);
  }

  record(from: string, to: string, { type, detail = '' }: ChartEvent, index: number): void {
    const { site, chart, subject, instance, transitions, entries, logs } = this;
    const transition: ChartTransition = {
      type: 'transition',
      at: site.now,
      chart,
      subject,
      key: '',
      instance,
      isKept: true,
      from,
      to,
      event: type,
      detail,
    };
    if (transitions.push(transition) > 2 * keptTransitions) transitions.splice(0, keptTransitions);
    entries.add(index);
    logs.entries.add(index);
    site.report(transition);
  }

  /** Moves the instance to the finished ones. */
  finish(): void {
    const { running, finished } = this.logs;
    if (running.delete(this) && finished.push(this) > keptInstances) finished.shift();
  }
}
