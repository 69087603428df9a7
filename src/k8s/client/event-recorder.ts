/**
 * Writes the Events that `kubectl describe` and `kubectl get events` show, one at a time and in
 * order. A repeated Event is patched with a higher count. Upstream: client-go/tools/record/event.go
 * and, for the scheduler's `series` (events.k8s.io), client-go/tools/events/event_broadcaster.go.
 *
 * Simplified (API server): All components write their Events through the core v1 API. The real
 * scheduler uses events.k8s.io.
 */
import type { ApiObject } from '../../api/object.ts';
import { formatMicroTime, formatTime } from '../../kernel/calendar.ts';
import type { ApiClient } from './api-client.ts';
import { BoundedMap } from './bounded-map.ts';
import { type Correlation, EventCorrelator, type KnownEvent } from './event-correlator.ts';
import { collectionPath, resources } from './resources.ts';
import type { ApiRequest, ApiResponse } from './wire.ts';

export interface EventDraft {
  readonly type: 'Normal' | 'Warning';
  readonly reason: string;
  readonly message: string;
  /** `spec.containers{nginx}`: the part of the object that it is about. */
  readonly fieldPath?: string;
  /** The attempted action, such as `Binding`. Only for events.k8s.io-style recorders. */
  readonly action?: string;
  /** An object's Events of different topics are rate-limited and combined separately. It is not stored. */
  readonly topic?: string;
}

/** A reference to the object that an Event is about. */
export interface EventSubject {
  readonly apiVersion?: string;
  readonly kind: string;
  readonly name: string;
  readonly namespace?: string | undefined;
  readonly uid?: string | undefined;
  readonly resourceVersion?: string | undefined;
}

/** The component that reports an Event. */
export interface EventSource {
  /** `deployment-controller`, `kubelet`, `default-scheduler`. */
  readonly component: string;
  /** The node name, for a kubelet. */
  readonly host?: string;
  /**
   * If set, uses `eventTime` and `series`. `reportingInstance` is the component plus this value.
   */
  readonly instance?: string;
}

interface Pending {
  readonly request: ApiRequest;
  readonly key: string;
  /** The number of attempts so far. Upstream gives up after 12. */
  tries: number;
}

const triesMax = 12;
const retryMs = 10_000;
const seriesWithinMs = 360_000;
const seriesMax = 4_096;
/** Upstream's queue of events (watch.DropIfChannelFull). */
const queueMax = 1_000;

/** The names of each machine's Events at its latest instant. Unlike real components, two may record in the same nanosecond. */
const usedNames = new WeakMap<object, { readonly at: number; readonly names: Set<string> }>();

export class EventRecorder {
  private readonly client: ApiClient;
  private readonly source: EventSource;
  private readonly correlator = new EventCorrelator();
  private readonly series = new BoundedMap<KnownEvent & { lastAt: number }>(seriesMax);
  private readonly queue: Pending[] = [];
  private readonly address: number;
  private isSending = false;
  private lastNanos = 0n;

  constructor(client: ApiClient, source: EventSource) {
    this.client = client;
    this.source = source;
    const { process } = client;
    this.address = process.site.register(this);
    process.onExit(() => process.site.unregister(this.address));
  }

  /** Records an Event about an object. */
  record(about: ApiObject, draft: EventDraft): void {
    const {
      apiVersion,
      kind,
      metadata: { name, namespace, uid, resourceVersion },
    } = about;
    this.recordAbout({ apiVersion, kind, name, namespace, uid, resourceVersion }, draft);
  }

  recordAbout(subject: EventSubject, draft: EventDraft): void {
    if (this.source.instance !== undefined) return this.recordSeries(subject, draft);
    const { component, host = '' } = this.source;
    const fields = {
      subject: [
        component,
        host,
        subject.kind,
        subject.namespace,
        subject.name,
        subject.uid,
        draft.type,
        draft.topic,
      ].join('|'),
      fieldPath: draft.fieldPath ?? '',
      reason: draft.reason,
      message: draft.message,
    };
    const correlation = this.correlator.correlate(fields, this.client.process.site.now);
    if (correlation === undefined) return;
    if (correlation.known === undefined) this.create(subject, draft, correlation);
    else this.incrementCount(subject, correlation.known, correlation);
  }

  /** Called by the kernel only: time to try again. */
  receive(): void {
    this.isSending = false;
    this.sendNext();
  }

  private get now(): string {
    return formatTime(this.client.process.site.clock);
  }

  private create(subject: EventSubject, draft: EventDraft, { key, message }: Correlation): void {
    const { now } = this;
    const { component, host } = this.source;
    const name = this.nameFor(subject.name);
    this.correlator.remember(key, { name, firstTimestamp: now, count: 1 });
    this.post(key, subject.namespace, {
      ...this.commonFields(name, subject, { ...draft, message }),
      count: 1,
      eventTime: null,
      firstTimestamp: now,
      lastTimestamp: now,
      reportingComponent: component,
      reportingInstance: host ?? '',
      source: host === undefined ? { component } : { component, host },
    });
  }

  private incrementCount(
    subject: EventSubject,
    known: KnownEvent,
    { key, message }: Correlation,
  ): void {
    const body = { count: known.count, lastTimestamp: this.now, message };
    this.patch(key, subject, known.name, body);
  }

  private recordSeries(subject: EventSubject, draft: EventDraft): void {
    const { site } = this.client.process;
    const { component, instance } = this.source;
    const key = [
      subject.kind,
      subject.namespace,
      subject.name,
      subject.uid,
      draft.type,
      draft.reason,
      draft.action,
    ].join('|');
    const known = this.series.get(key);
    const time = formatMicroTime(site.clock);
    if (known !== undefined && site.now - known.lastAt < seriesWithinMs) {
      known.count += 1;
      known.lastAt = site.now;
      // Only the first repetition is written at once; later ones when the series ends.
      if (known.count > 2) return;
      this.patch(key, subject, known.name, { series: { count: 2, lastObservedTime: time } });
      return;
    }
    const name = this.nameFor(subject.name);
    this.series.set(key, { name, firstTimestamp: time, count: 1, lastAt: site.now });
    this.post(key, subject.namespace, {
      ...this.commonFields(name, subject, draft),
      action: draft.action ?? '',
      eventTime: time,
      firstTimestamp: null,
      lastTimestamp: null,
      reportingComponent: component,
      reportingInstance: `${component}-${instance}`,
      source: {},
    });
  }

  private commonFields(name: string, subject: EventSubject, draft: EventDraft) {
    const { kind, apiVersion = 'v1', uid, resourceVersion } = subject;
    const { fieldPath } = draft;
    const place = subject.namespace === undefined ? {} : { namespace: subject.namespace };
    return {
      apiVersion: 'v1',
      kind: 'Event',
      metadata: { name, namespace: subject.namespace ?? 'default' },
      involvedObject: {
        apiVersion,
        ...(fieldPath === undefined ? {} : { fieldPath }),
        kind,
        name: subject.name,
        ...place,
        ...(resourceVersion === undefined ? {} : { resourceVersion }),
        ...(uid === undefined ? {} : { uid }),
      },
      message: draft.message,
      reason: draft.reason,
      type: draft.type,
    };
  }

  /** Returns a unique name from the time in nanoseconds, such as `web-0.17f3c1d2a4b5c6d7`. */
  private nameFor(name: string): string {
    const { site } = this.client.process;
    const { clock, now } = site;
    let nanos = BigInt(clock) * 1_000_000n + BigInt(Math.floor((now % 1) * 1_000_000));
    if (nanos <= this.lastNanos) nanos = this.lastNanos + 1n;
    let used = usedNames.get(site);
    if (used?.at !== now) usedNames.set(site, (used = { at: now, names: new Set() }));
    const candidate = (): string => `${name}.${nanos.toString(16)}`;
    while (used.names.has(candidate())) nanos += 1n;
    used.names.add(candidate());
    this.lastNanos = nanos;
    return candidate();
  }

  private post(key: string, namespace = 'default', body: object): void {
    const path = collectionPath(resources.Event, namespace);
    this.enqueue(key, { method: 'POST', path, body: body as never });
  }

  private patch(key: string, subject: EventSubject, name: string, body: object): void {
    const path = `${collectionPath(resources.Event, subject.namespace ?? 'default')}/${name}`;
    const headers = { 'content-type': 'application/strategic-merge-patch+json' };
    this.enqueue(key, { method: 'PATCH', path, headers, body: body as never });
  }

  private enqueue(key: string, request: ApiRequest): void {
    if (this.queue.length >= queueMax) return;
    this.queue.push({ key, request, tries: 0 });
    this.sendNext();
  }

  private sendNext(): void {
    const [next] = this.queue;
    if (next === undefined || this.isSending) return;
    this.isSending = true;
    this.client.request(next.request, (response) => this.handleResponse(next, response));
  }

  private handleResponse(pending: Pending, { status }: ApiResponse): void {
    pending.tries += 1;
    const { site } = this.client.process;
    if (status === 0 && pending.tries < triesMax) {
      // Randomize the first retry, so that the clients of a restarted server do not all retry at
      // once.
      const delay =
        pending.tries === 1
          ? retryMs * site.randomFor('retry delay', pending.key).fraction()
          : retryMs;
      site.after(delay, this.address, {});
      return;
    }
    if (status === 404) this.correlator.forget(pending.key);
    this.queue.shift();
    this.isSending = false;
    this.sendNext();
  }
}
