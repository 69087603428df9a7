/** Counts the requests to each Service by their receiver, and keeps the latest one. */
import type { Ms } from '../../../../kernel/index.ts';
import type { VisitorRequest } from '../../../../lib/traffic/visitors.ts';
import type { ClusterState } from '../../../../trace/cluster-state.ts';
import {
  type Exchange,
  isSubresource,
  type TracedRequest,
} from '../../../diagrams/request-path/tracker.ts';
import {
  describeTraced,
  describeVisitor,
  type Machines,
  type ServiceCall,
  type TracedCall,
  tracedCallOf,
  visitorOutcome,
} from './call.ts';
import { count, type Tally, TallyHistory } from './tallies.ts';

export interface ServiceTraffic {
  /** By `receiver`. The empty key has the requests without one. */
  readonly tallies: ReadonlyMap<string, Tally>;
  readonly latest: ServiceCall | undefined;
  readonly ping: ServiceCall | undefined;
  /** When the last visitor's request ended. */
  readonly lastEndedAt: Ms | undefined;
  /** When the first and the last failed request of visitors were sent. */
  readonly failedBetween: readonly [Ms, Ms] | undefined;
}

interface Entry {
  /** Does not include `open`. */
  readonly tallies: TallyHistory;
  /** The calls whose result may still change. */
  open: TracedCall[];
  latest?: ServiceCall | undefined;
  ping?: TracedCall;
  lastEndedAt?: Ms;
  failedBetween?: readonly [Ms, Ms];
}

/** Beyond this many open calls, the oldest counts as it stands. */
const maxOpen = 300;
/** A visitor's request stays the latest for this long, so that it can be read. */
const visitorShownMs = 1_000;

function settle(entry: Entry, traced: TracedCall, now: Ms): void {
  if (isSubresource(traced.exchange)) return;
  const call = describeTraced(traced, now);
  entry.tallies.add(call);
  if (call.at >= (entry.latest?.at ?? 0)) entry.latest = call;
}

export class ServiceCallLog {
  private readonly cluster: ClusterState;
  private readonly machines: Machines;
  /** By the Service's uid. */
  private readonly entries = new Map<string, Entry>();
  /** The requests on each connection. The last used is last. */
  private readonly connections = new Map<string, number>();
  private since: Ms = 0;

  constructor(cluster: ClusterState, machines: Machines) {
    this.cluster = cluster;
    this.machines = machines;
  }

  /** Starts all counts again, if a step with a picture of its own has just begun. */
  countFrom(since: Ms = this.since): void {
    if (since === this.since) return;
    this.since = since;
    this.entries.clear();
    this.connections.clear();
  }

  addExchange(exchange: Exchange, request: TracedRequest): void {
    const call = tracedCallOf(exchange, request, this.machines);
    if (call === undefined) return;
    const entry = this.entryOf(call.service.metadata.uid);
    if (exchange.start.protocol === 'icmp') {
      entry.ping = call;
      return;
    }
    const earlier = entry.open;
    entry.open = [];
    for (const [index, each] of earlier.entries()) {
      const { reply, end, packet } = each.exchange;
      const isOver = reply ?? end ?? packet.drop?.reason.startsWith('ICMP');
      if (isOver || earlier.length - index >= maxOpen) settle(entry, each, exchange.at);
      else entry.open.push(each);
    }
    entry.open.push({ ...call, numberOnConnection: this.countOnConnection(exchange) });
  }

  /** Returns the number of requests on an exchange's connection so far. Only the first begins with a SYN. */
  private countOnConnection(exchange: Exchange): number {
    const { machine, device, src, dst, detail } = exchange.start;
    const key = `${machine} ${device} ${src} ${dst}`;
    const earlier = detail?.kind === 'DATA' ? (this.connections.get(key) ?? 0) : 0;
    const number = earlier + Number(!isSubresource(exchange));
    this.connections.delete(key);
    this.connections.set(key, number);
    const [oldest = ''] = this.connections.keys();
    if (this.connections.size > maxOpen) this.connections.delete(oldest);
    return number;
  }

  addVisitor(request: VisitorRequest): void {
    if (request.sentAt < this.since) return;
    for (const call of request.calls) {
      if (call.service === undefined) continue;
      const entry = this.entryOf(call.service.uid);
      entry.tallies.add({
        at: request.sentAt,
        outcome: visitorOutcome(call),
        receiver: call.pod?.uid,
      });
      entry.lastEndedAt = request.endedAt;
      if (visitorOutcome(call) !== 'answered') {
        const [first = request.sentAt, last = first] = entry.failedBetween ?? [];
        entry.failedBetween = [Math.min(first, request.sentAt), Math.max(last, request.sentAt)];
      }
      if (request.endedAt >= (entry.latest?.at ?? 0) + visitorShownMs)
        entry.latest = describeVisitor(call, request, this.cluster, this.machines);
    }
  }

  /** @param since leaves out earlier requests, for a figure, which has no step to start the counts. */
  trafficOf(uid: string, now: Ms, since: Ms = 0): ServiceTraffic {
    const entry = this.entries.get(uid);
    const tallies = entry?.tallies.since(since) ?? new Map<string, Tally>();
    let latest = entry?.latest && entry.latest.at >= since ? entry.latest : undefined;
    for (const traced of entry?.open ?? []) {
      if (traced.exchange.at < since || isSubresource(traced.exchange)) continue;
      const call = describeTraced(traced, now);
      count(tallies, call);
      if (call.at >= (latest?.at ?? 0)) latest = call;
    }
    const ping = entry?.ping && describeTraced(entry.ping, now);
    return {
      tallies,
      latest,
      ping: ping && ping.at >= since ? ping : undefined,
      lastEndedAt: entry?.lastEndedAt,
      failedBetween: entry?.failedBetween,
    };
  }

  private entryOf(uid: string): Entry {
    const known = this.entries.get(uid);
    if (known !== undefined) return known;
    for (const other of this.entries.keys())
      if (!this.cluster.objects.has(other)) this.entries.delete(other);
    const entry: Entry = { tallies: new TallyHistory(), open: [] };
    this.entries.set(uid, entry);
    return entry;
  }
}
