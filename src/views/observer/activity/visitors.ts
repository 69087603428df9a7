/** Narrates visitors: their start and stop, and the start and end of each outage. */
import type { VisitorRecord } from '../../../host/net/call-tracer.ts';
import type { Ms, TraceEntry } from '../../../kernel/index.ts';
import type { VisitorRequest, VisitorStream } from '../../../lib/traffic/visitors.ts';
import type { ClusterState } from '../../../trace/cluster-state.ts';
import type { TrafficObserver } from '../../traffic/traffic-observer.ts';
import type { Activity, ActivityType } from '../../views.ts';
import { type ActivityDraft, draft } from './draft.ts';

/** An outage is over after this long without a failure. The time doubles while failures keep returning. */
const calmMs = { least: 5_000, most: 80_000 };

interface StreamState {
  stream: VisitorStream;
  outage: { readonly since: Ms; failures: number } | undefined;
  lastFailureAt: Ms;
  calmMs: Ms;
}

interface Announcement {
  readonly did: ActivityType;
  readonly stream: VisitorStream;
  readonly facts: Activity['facts'];
}

export class VisitorActivities {
  private readonly cluster: ClusterState;
  private readonly traffic: TrafficObserver;
  /** The running streams that have a target. `hey` prints its own summary. */
  private readonly states = new Map<string, StreamState>();
  /** Waits for the visitors' next record, so that playback can hold it back like any sentence. */
  private pending: Announcement | undefined;

  constructor(cluster: ClusterState, traffic: TrafficObserver) {
    this.traffic = traffic;
    this.cluster = cluster;
  }

  get isActive(): boolean {
    return this.states.size > 0;
  }

  /** The start of the newest outage that is not over, or -Infinity. */
  get outageSince(): Ms {
    return Math.max(...[...this.states.values()].map(({ outage }) => outage?.since ?? -Infinity));
  }

  /** Forgets the failures of the previous period, also in an outage that goes on. */
  restartCounts(): void {
    for (const { outage } of this.states.values()) if (outage) outage.failures = 0;
  }

  /** Returns the draft for a `visitor` record, if any. */
  draftOf(entry: TraceEntry): ActivityDraft | undefined {
    const record = entry.record as unknown as VisitorRecord;
    const found = record.step === 'stream' ? this.changeOf(record.stream) : this.pending;
    if (found?.stream.to === undefined) return undefined;
    const { kind, name, namespace, cluster } = found.stream.to;
    const key = this.cluster.forCluster(cluster).find(kind, name, namespace)?.metadata.uid ?? '';
    const about = `${found.stream.id}/${entry.at}`;
    const made = draft(entry.at, 'visitors', found.did, {
      things: [{ kind, name, key }],
      facts: found.facts,
      about,
    });
    return cluster ? { ...made, cluster } : made;
  }

  /** Processes a `visitor` record after `draftOf`, with the request that it ends. */
  remember(entry: TraceEntry, request: VisitorRequest | undefined): void {
    const record = entry.record as unknown as VisitorRecord;
    if (record.step !== 'stream') {
      this.pending = request && this.count(request);
      return;
    }
    const { stream } = record;
    const fresh = { outage: undefined, lastFailureAt: -Infinity, calmMs: calmMs.least };
    if (stream.rate > 0 && stream.to)
      this.states.set(stream.id, { ...fresh, ...this.states.get(stream.id), stream });
    else this.states.delete(stream.id);
    if (this.pending && !this.states.has(this.pending.stream.id)) this.pending = undefined;
  }

  private changeOf(stream: VisitorStream): Announcement | undefined {
    const { rate } = stream;
    const before = this.states.get(stream.id)?.stream.rate ?? 0;
    return rate === before ? undefined : { did: 'visitor-rate', stream, facts: { rate, before } };
  }

  private count(request: VisitorRequest): Announcement | undefined {
    const { stream: id, isServed, endedAt } = request;
    const state = this.states.get(id);
    if (state === undefined) return undefined;
    const { stream, outage } = state;
    const calm = endedAt - state.lastFailureAt;
    if (isServed) {
      if (outage === undefined || calm < state.calmMs) return undefined;
      state.outage = undefined;
      const { scope, failed: total } = this.traffic.count;
      const facts = { failures: outage.failures, total, scope, seconds: Math.floor(calm / 1000) };
      return { did: 'requests-recovered', stream, facts };
    }
    state.lastFailureAt = endedAt;
    const failures = this.traffic.isCounted(request) ? 1 : 0;
    if (outage !== undefined) {
      outage.failures += failures;
      return undefined;
    }
    state.calmMs = calm < calmMs.most ? Math.min(calmMs.most, 2 * state.calmMs) : calmMs.least;
    state.outage = { since: endedAt, failures };
    return { did: 'requests-failing', stream, facts: {} };
  }
}
