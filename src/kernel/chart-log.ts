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
  readonly entries: Map<string, number>;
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
  readonly entries = new Map<string, number>();
  /** Its active timers, by their event's type. */
  readonly timers: ReadonlyMap<string, { readonly at: Ms }>;
  private readonly site: LoggingSite;
  private readonly chart: string;
  private readonly instance: number;
  private readonly logs: ChartLogs;

  constructor(site: LoggingSite, chart: string, subject: string, timers: ChartLog['timers']) {
    this.site = site;
    this.chart = chart;
    this.subject = subject;
    this.timers = timers;
    this.instance = ++site.chartInstanceCount;
    this.logs = site.chartLogs.get(chart) ?? {
      running: new Set(),
      finished: [],
      entries: new Map(),
    };
    site.chartLogs.set(chart, this.logs);
    this.logs.running.add(this);
  }

  record(from: string, to: string, { type, detail = '' }: ChartEvent): void {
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
    entries.set(to, (entries.get(to) ?? 0) + 1);
    logs.entries.set(to, (logs.entries.get(to) ?? 0) + 1);
    site.report(transition);
  }

  /** Moves the instance to the finished ones. */
  finish(): void {
    const { running, finished } = this.logs;
    if (running.delete(this) && finished.push(this) > keptInstances) finished.shift();
  }
}
