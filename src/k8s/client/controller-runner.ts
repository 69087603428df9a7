/**
 * Runs a controller, with its caches, work queue, retries, expectations and Events. Upstream,
 * sample-controller and each controller in pkg/controller contain this code themselves.
 */
import { type ApiObject, keyOf } from '../../api/object.ts';
import type { ApiClient } from './api-client.ts';
import type {
  ObjectEvent,
  Controller,
  KeysOf,
  ReconcileResult,
  ApiWrite,
  WriteFailure,
} from './controller.ts';
import { EventRecorder } from './event-recorder.ts';
import { Expectations } from './expectations.ts';
import type { Informer, InformerFactory } from './informer.ts';
import type { KindName } from './resources.ts';
import type { IndexFunction } from './store.ts';
import { CacheView } from './view.ts';
import type { RetryReport } from './retry-report.ts';
import { WorkQueue } from './work-queue.ts';
import { performWrites, resourceOfWrite, type WriteListener } from './writes.ts';
import { releaseOf } from './release.ts';

/** The client and informers that the controllers of one process share. */
export interface ControllerContext {
  /** Each controller has its own rate limiter on the shared connection. */
  readonly client: ApiClient;
  readonly informers: InformerFactory;
}

export class ControllerRunner {
  readonly controller: Controller;
  readonly queue: WorkQueue;
  readonly recorder: EventRecorder;
  readonly view: CacheView;
  private readonly client: ApiClient;
  private readonly informers: InformerFactory;
  private readonly expectations: Expectations;

  /** @param queueName the name for display. A controller's own name is the source of its Events. */
  constructor(
    { client, informers }: ControllerContext,
    controller: Controller,
    queueName = controller.name,
  ) {
    const { site } = client.process;
    this.controller = controller;
    this.client = client;
    this.informers = informers;
    this.view = new CacheView(
      informers,
      () => site.clock,
      releaseOf(client.process),
      client.process.machine,
    );
    this.recorder = new EventRecorder(client, { component: controller.name });
    this.expectations = new Expectations((key) => this.queue.resume(key));
    this.queue = new WorkQueue(site, {
      name: queueName,
      workers: controller.workers ?? 5,
      work: (key) => this.processKey(key),
      isReady: (key) => this.hasSynced && this.expectations.areMet(key),
    });
    client.process.onExit(() => this.queue.shutDown());
  }

  /** Registers the watches. Keys are reconciled only after all caches have synced. */
  start(): void {
    const { indexes = {}, reads = [], watches } = this.controller;
    for (const kind of reads) this.informers.of(kind).on({ replaced: () => this.synced() });
    for (const [kind, functions] of Object.entries(indexes)) {
      const { store } = this.informers.of(kind as KindName) as unknown as Informer<ApiObject>;
      for (const name in functions) {
        store.addIndex(name, functions[name as keyof typeof functions] as IndexFunction<ApiObject>);
      }
    }
    for (const kind in watches) this.watch(kind as KindName);
  }

  private watch<K extends KindName>(kind: K): void {
    const keysOf = this.controller.watches[kind] as KeysOf<ApiObject>;
    const informer = this.informers.of(kind) as unknown as Informer<ApiObject>;
    informer.on({
      added: (object) => {
        this.expectations.observe(object);
        this.enqueue(keysOf, object, 'ADDED');
      },
      updated: (object, old) => {
        this.expectations.observe(object);
        this.enqueue(keysOf, old, 'MODIFIED');
        this.enqueue(keysOf, object, 'MODIFIED');
      },
      deleted: (object) => {
        this.expectations.observeDeletion(object);
        this.enqueue(keysOf, object, 'DELETED');
      },
      replaced: () => {
        const has = (key: string) => informer.store.get(key) !== undefined;
        this.expectations.observeRelist(kind, has, this.client.process.site.now);
        this.synced();
      },
    });
  }

  private enqueue(keysOf: KeysOf<ApiObject>, object: ApiObject, change: string): void {
    for (const key of keysOf(object, this.view))
      this.queue.add(key, `${change} ${object.kind} ${object.metadata.name}`);
  }

  private processKey(key: string): void {
    const result = this.controller.reconcile(this.view, key);
    this.recordEvents(result.events);
    const listener = this.writeListener(key);
    performWrites(this.client, result.writes, listener, (failure) => {
      const last = result.finish?.(failure) ?? [];
      if (last.length === 0) return this.finished(key, result, failure);
      performWrites(this.client, last, listener, (lastFailure) =>
        this.finished(key, result, failure ?? lastFailure),
      );
    });
  }

  private finished(key: string, result: ReconcileResult, failure: WriteFailure | undefined): void {
    if (failure === undefined) {
      if (this.queue.retries(key) > 0) this.reportRetry(key, 'succeeded', '');
      this.queue.forget(key);
      if (result.requeueAfterMs !== undefined) this.queue.addAfter(key, result.requeueAfterMs);
    } else if (!failure.causes.includes('NamespaceTerminating')) {
      this.queue.addRateLimited(key);
      this.reportRetry(key, 'failed', failure.message);
    }
    this.queue.done(key, failure?.message ?? summarize(result.writes));
  }

  private reportRetry(key: string, step: RetryReport['step'], detail: string): void {
    this.client.process.site.report({
      type: 'retry',
      component: this.controller.name,
      key,
      step,
      detail,
      dueAt: this.queue.dueAt(key),
    } satisfies RetryReport);
  }

  private writeListener(key: string): WriteListener {
    return {
      wrote: (write, result) => {
        this.expect(key, write, result);
        const event = write.done?.(result);
        if (event !== undefined) this.recordEvents([event]);
      },
      failed: (write, failure) => {
        if (failure.causes.includes('NamespaceTerminating')) return;
        const event = write.failed?.(failure);
        if (event !== undefined) this.recordEvents([event]);
      },
    };
  }

  /** Records an expectation for a write. Only watched kinds can be observed. */
  private expect(key: string, write: ApiWrite, result: ApiObject): void {
    const { kind } = resourceOfWrite(write);
    if (this.controller.watches[kind as KindName] === undefined) return;
    const { now } = this.client.process.site;
    const { store } = this.informers.of(kind as KindName) as unknown as Informer<ApiObject>;
    if (result.kind === kind) {
      const cached = store.get(keyOf(result));
      if (write.verb === 'delete' && isGone(result)) {
        this.expectations.expectDeletion(key, cached, result.metadata.uid, now);
      } else if (cached !== undefined || write.verb === 'create') {
        // An updated object that is not in the cache was deleted before the response arrived.
        this.expectations.expect(key, result, cached, now);
      }
    } else if (write.verb === 'delete') {
      const { details } = result as unknown as { details?: { uid?: string } };
      this.expectations.expectDeletion(key, store.get(write.key), details?.uid, now);
    }
  }

  /** Whether all caches that the controller uses have received their first list. */
  private get hasSynced(): boolean {
    const { reads = [], watches } = this.controller;
    return (
      reads.every((kind) => this.informers.of(kind).hasSynced) &&
      Object.keys(watches).every((kind) => this.informers.of(kind as KindName).hasSynced)
    );
  }

  private synced(): void {
    if (this.hasSynced) this.queue.resumeAll();
  }

  private recordEvents(events: readonly ObjectEvent[] = []): void {
    for (const { about, draft } of events) this.recorder.record(about, draft);
  }
}

/** Returns a list such as `create Pod ×3`. */
function summarize(writes: readonly ApiWrite[]): string {
  if (writes.length === 0) return '';
  const counts = new Map<string, number>();
  for (const write of writes) {
    const text = `${write.verb} ${resourceOfWrite(write).kind}`;
    counts.set(text, (counts.get(text) ?? 0) + 1);
  }
  return [...counts].map(([text, count]) => (count > 1 ? `${text} ×${count}` : text)).join(', ');
}

/** Whether the object in a delete response is gone: it has no grace period or finalizers left. */
const isGone = ({ metadata }: ApiObject): boolean =>
  metadata.deletionTimestamp === undefined ||
  (metadata.deletionGracePeriodSeconds === 0 && (metadata.finalizers ?? []).length === 0);
