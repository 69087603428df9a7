/** Keeps the visitors' chart, their count and their latest requests. */
import { countsTarget, wholeSession } from '../../lib/traffic/count-period.ts';
import { totalRate } from '../../lib/traffic/visitor-input.ts';
import { bucketOf, sourceOf } from '../../lib/traffic/traffic-buckets.ts';
import {
  maxListedFailures,
  maxListedRequests,
  noCount,
  type CountPeriod,
  type TrafficBucket,
  type TrafficCount,
  type TrafficUpdate,
  type VisitorRequest,
  type VisitorStream,
} from '../../lib/traffic/visitors.ts';
import { BucketSeries } from './bucket-series.ts';
import { ServiceCalls } from './service-calls.ts';

export class LatestRequests {
  readonly list: VisitorRequest[] = [];
  /** The number of requests ever added. */
  count = 0;
  private readonly limit: number;
  private unsentCount = 0;

  constructor(limit: number) {
    this.limit = limit;
  }

  add(request: VisitorRequest): void {
    this.count += 1;
    if (this.list.push(request) > this.limit) this.list.shift();
    this.unsentCount = Math.min(this.limit, this.unsentCount + 1);
  }

  update(reset: boolean): readonly VisitorRequest[] {
    const unsent = this.list.slice(reset ? 0 : this.list.length - this.unsentCount);
    this.unsentCount = 0;
    return unsent;
  }
}

export class TrafficObserver {
  readonly streams: ReadonlyMap<string, VisitorStream>;
  /** Called with each request when it ends, and the visitors' rate. */
  onRequest: ((request: VisitorRequest, rate: number) => void) | undefined;
  count: TrafficCount = noCount;
  private sentCount: TrafficCount = noCount;
  private readonly periods: CountPeriod[] = [wholeSession];
  private readonly series = new BucketSeries();
  readonly ended = new LatestRequests(maxListedRequests);
  readonly failed = new LatestRequests(maxListedFailures);
  private readonly calls = new ServiceCalls();
  private sentStreams: readonly VisitorStream[] = [];

  /** @param streams a map that its owner keeps up to date. */
  constructor(streams: ReadonlyMap<string, VisitorStream>) {
    this.streams = streams;
  }

  /** The whole chart, oldest first. An interval without requests has no bucket. */
  get buckets(): readonly TrafficBucket[] {
    return this.series.buckets;
  }

  /** The latest failed requests, oldest first. */
  get failures(): readonly VisitorRequest[] {
    return this.failed.list;
  }

  /** Starts the count again. Returns false if the period is the current one. */
  startPeriod(period: CountPeriod): boolean {
    if (period === this.periods.at(-1)) return false;
    this.periods.push(period);
    this.count = { ...noCount, scope: period.scope, since: period.since };
    return true;
  }

  /** Whether a request is part of the current count. */
  isCounted(request: VisitorRequest): boolean {
    return this.periodOf(request) === this.periods.at(-1);
  }

  private periodOf({ sentAt, stream }: VisitorRequest): CountPeriod | undefined {
    const period = this.periods.findLast(({ since }) => since <= sentAt);
    return period && countsTarget(period, this.streams.get(stream)?.to) ? period : undefined;
  }

  add(request: VisitorRequest): void {
    const stream = this.streams.get(request.stream);
    const since = this.periodOf(request)?.since;
    const ownRate = stream?.to ? stream.rate : 0;
    const rate = ownRate > 0 ? totalRate([...this.streams.values()]) : 0;
    const source = sourceOf(stream);
    const sources = rate === ownRate ? source : { [source]: bucketOf(request, ownRate, since) };
    this.series.add({ sources, ...bucketOf(request, rate, since) });
    const outcome = request.isServed ? 'served' : 'failed';
    if (this.isCounted(request)) this.count = { ...this.count, [outcome]: this.count[outcome] + 1 };
    this.ended.add(request);
    if (this.calls.add(request)) this.sentStreams = [];
    this.onRequest?.(request, rate);
    if (!request.isServed) this.failed.add(request);
  }

  /** Returns the changes since the last update; with `reset`, everything. */
  update(reset: boolean): { traffic?: TrafficUpdate } {
    const streams = [...this.streams.values()];
    const sent = reset ? [] : this.sentStreams;
    const isSame =
      streams.length === sent.length && streams.every((each, index) => each === sent[index]);
    const buckets = this.series.update(reset);
    const { count } = this;
    if (isSame && buckets.length === 0 && (count === this.sentCount || streams.length === 0))
      return {};
    this.sentCount = count;
    this.sentStreams = streams;
    const [requests, failures] = [this.ended.update(reset), this.failed.update(reset)];
    return {
      traffic: {
        ...(!isSame && { streams: this.calls.addTo(streams) }),
        count,
        buckets,
        requests,
        failures,
      },
    };
  }
}
