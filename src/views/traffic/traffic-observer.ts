/** Keeps the visitors' chart and their latest requests. */
import { sourceOf } from '../../lib/traffic/traffic-buckets.ts';
import {
  maxListedFailures,
  maxListedRequests,
  type TrafficBucket,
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
  /** Called with each request when it ends. */
  onRequest: ((request: VisitorRequest) => void) | undefined;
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

  add(request: VisitorRequest): void {
    this.series.add(request, sourceOf(this.streams.get(request.stream)));
    this.ended.add(request);
    if (this.calls.add(request)) this.sentStreams = [];
    this.onRequest?.(request);
    if (!request.isServed) this.failed.add(request);
  }

  /** Returns the changes since the last update; with `reset`, everything. */
  update(reset: boolean): { traffic?: TrafficUpdate } {
    const streams = [...this.streams.values()];
    const sent = reset ? [] : this.sentStreams;
    const isSame =
      streams.length === sent.length && streams.every((each, index) => each === sent[index]);
    const buckets = this.series.update(reset);
    if (isSame && buckets.length === 0) return {};
    this.sentStreams = streams;
    const [requests, failures] = [this.ended.update(reset), this.failed.update(reset)];
    return {
      traffic: {
        ...(!isSame && { streams: this.calls.addTo(streams) }),
        buckets,
        requests,
        failures,
      },
    };
  }
}
