/**
 * The parts that Flux's controllers share: the start, the queue, finalizers, conditions and the log.
 * Upstream: github.com/fluxcd/pkg/runtime.
 *
 * Simplified (Git and Flux): A Flux controller handles one object at a time, elects no leader, and writes
 * the status only when it has finished.
 */
import { keyOf } from '../../api/object.ts';
import { Inbox, type Process, endOnSignal, select } from '../../host/index.ts';
import { reportNotSimulated } from '../../host/notes/not-simulated.ts';
import { parseCommandLine } from '../../k8s/client/command-line.ts';
import { EventRecorder } from '../../k8s/client/event-recorder.ts';
import { inClusterConfig } from '../../k8s/client/in-cluster.ts';
import { ApiClient, InformerFactory } from '../../k8s/client/index.ts';
import { isOk } from '../../k8s/client/network-failure.ts';
import { type Resource, objectPath } from '../../k8s/client/resources.ts';
import type { ApiRequest, ApiResponse } from '../../k8s/client/wire.ts';
import { formatMicroTime, formatTime } from '../../kernel/calendar.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { parseGoDuration } from '../../lib/go/duration.ts';
import { compactJson } from '../../lib/go/json.ts';
import { type Json, type JsonObject, isObject } from '../../lib/json.ts';
import type { GivenSetting, SettingsDeclaration } from '../../lib/settings.ts';
import type { FluxCondition, FluxObject } from './kinds.ts';

const finalizer = 'finalizers.fluxcd.io';
const requestedAt = ({ metadata }: FluxObject) =>
  metadata.annotations?.['reconcile.fluxcd.io/requestedAt'];

/** A failed reconciliation, with the reason for the condition `Ready`. */
export class ReconcileError extends Error {
  readonly reason: string;
  constructor(message: string, reason = 'ReconciliationFailed') {
    super(message);
    this.reason = reason;
  }
}

/** Returns the message of a failed API request. */
export const failureOf = ({ body }: ApiResponse): string =>
  String(isObject(body) ? body['message'] : body);

/**
 * Converts an interval to ms.
 *
 * Simplified (Git and Flux): Flux's intervals last at least one second.
 */
export const intervalMs = (text: string): number => Math.max(1_000, parseGoDuration(text) ?? 0);

export interface Reconciler<T extends FluxObject> {
  /** Returns the time until the next run in ms, or undefined to retry with a growing delay. */
  reconcile(object: T): Coroutine<number | undefined>;
  /** Cleans up after an object that is being deleted. */
  finalize(object: T): Coroutine;
}

export class FluxController {
  readonly process: Process;
  readonly flags: ReadonlyMap<string, string>;
  readonly client: ApiClient;
  readonly informers: InformerFactory;
  private readonly resource: Resource;
  private readonly recorder: EventRecorder;
  /** The time of each key's next run. */
  private readonly due = new Map<string, number>();
  private readonly failures = new Map<string, number>();
  private readonly wake = new Inbox<true>();

  private constructor(client: ApiClient, resource: Resource, flags: ReadonlyMap<string, string>) {
    this.process = client.process;
    this.flags = flags;
    this.client = client;
    this.resource = resource;
    this.informers = new InformerFactory(client);
    this.recorder = new EventRecorder(client, { component: this.process.program.name });
  }

  /** Reads the flags and the credentials. Returns undefined after printing why it cannot start. */
  static start(
    process: Process,
    declaration: SettingsDeclaration,
    resource: Resource,
  ): FluxController | undefined {
    const flags = parseCommandLine(process.args, declaration);
    const config = inClusterConfig(process);
    if (typeof flags === 'string' || typeof config === 'string') {
      process.printError(`${typeof flags === 'string' ? flags : (config as string)}\n`);
      return undefined;
    }
    reportNotSimulated(process, declaration, flags);
    process.trap = endOnSignal(process);
    // The kubelet renews the token, so it is read for each request.
    const credential = () => {
      const current = inClusterConfig(process);
      return (typeof current === 'string' ? config : current).credential;
    };
    const userAgent = `${declaration.program}/v0.0.0 (linux/amd64) kubernetes/$Format`;
    const client = new ApiClient(process, { server: config.server, credential, userAgent });
    return new FluxController(client, resource, flags);
  }

  enqueue(key: string): void {
    this.due.set(key, this.process.site.now);
    this.wake.push(true);
  }

  /** Reconciles each object when its spec or its reconcile annotation changes, and at its interval. */
  *run<T extends FluxObject>(reconciler: Reconciler<T>): Coroutine<number> {
    const { site } = this.process;
    const triggerOf = (object: FluxObject) =>
      [object.metadata.generation, object.metadata.deletionTimestamp, requestedAt(object)].join();
    this.informers.select(this.resource).on({
      added: (object) => this.enqueue(keyOf(object)),
      updated: (object, old) => {
        if (triggerOf(object) !== triggerOf(old)) this.enqueue(keyOf(object));
      },
    });
    this.informers.start();
    this.log('info', 'starting manager');
    for (;;) {
      const [key, at = Infinity] = [...this.due].sort((a, b) => a[1] - b[1])[0] ?? [];
      if (key === undefined || at > site.now) {
        yield* select([this.wake], key === undefined ? undefined : Math.ceil(at - site.now));
        continue;
      }
      this.due.delete(key);
      let delay: number | undefined;
      try {
        delay = yield* this.handle(key, reconciler);
      } catch (error) {
        if (!(error instanceof ReconcileError)) throw error;
        this.log('error', 'Reconciler error', key, error.message);
      }
      const failures = this.failures.get(key) ?? 0;
      if (delay === undefined) this.failures.set(key, failures + 1);
      else this.failures.delete(key);
      delay ??= Math.min(900_000, 750 * (1 << Math.min(failures, 11)));
      if (delay < Infinity && !this.due.has(key)) this.due.set(key, site.now + delay);
    }
  }

  private *handle<T extends FluxObject>(
    key: string,
    reconciler: Reconciler<T>,
  ): Coroutine<number | undefined> {
    // The informer may not have seen the status of the previous run yet.
    const object = (yield* this.get(objectPath(this.resource, key))) as T | undefined;
    if (object === undefined) return Infinity;
    const { finalizers = [], deletionTimestamp, resourceVersion = '' } = object.metadata;
    const setFinalizers = (list: readonly string[]) =>
      this.patch(object, { metadata: { resourceVersion, finalizers: list } }, finalizer);
    if (deletionTimestamp !== undefined) {
      if (!finalizers.includes(finalizer)) return Infinity;
      yield* reconciler.finalize(object);
      yield* setFinalizers(finalizers.filter((one) => one !== finalizer));
      return Infinity;
    }
    if (!finalizers.includes(finalizer)) yield* setFinalizers([...finalizers, finalizer]);
    if (object.spec?.suspend !== true) return yield* reconciler.reconcile(object);
    this.log('info', 'Reconciliation is suspended for this object', key);
    return Infinity;
  }

  /** Sends a request, and returns the response's body. Throws if it fails. */
  *call(request: ApiRequest): Coroutine<JsonObject> {
    const response = yield* this.client.call(request);
    if (!isOk(response)) throw new ReconcileError(failureOf(response));
    return response.body as JsonObject;
  }

  /** Returns an object, or undefined if it does not exist. Throws at other errors. */
  *get(path: string): Coroutine<unknown> {
    const response = yield* this.client.call({ method: 'GET', path });
    if (response.status === 404) return undefined;
    if (!isOk(response)) throw new ReconcileError(failureOf(response));
    return response.body;
  }

  private *patch(object: FluxObject, body: JsonObject, why: string): Coroutine {
    yield* this.call({
      method: 'PATCH',
      path: objectPath(this.resource, keyOf(object), 'status' in body ? 'status' : undefined),
      headers: { 'content-type': 'application/merge-patch+json' },
      body,
      because: ['{}: {}', object.metadata.name, why],
    });
  }

  /** Writes the conditions, `Ready` first, and other fields of the status, if anything has changed. */
  *writeStatus(
    object: FluxObject,
    conditions: readonly FluxCondition[],
    fields: object,
  ): Coroutine {
    const { generation = 0 } = object.metadata;
    const [ready] = conditions;
    const handled = requestedAt(object);
    const status = {
      ...fields,
      ...(ready?.status === 'True' && { observedGeneration: generation }),
      ...(handled !== undefined && { lastHandledReconcileAt: handled }),
      conditions: conditions.map((condition) => ({
        ...condition,
        observedGeneration: generation,
        lastTransitionTime:
          object.status?.conditions?.find((old) =>
            (['type', 'status', 'message'] as const).every((key) => old[key] === condition[key]),
          )?.lastTransitionTime ?? formatTime(this.process.site.clock),
      })),
    };
    const text = (value: object) => compactJson(value as Json);
    if (text({ ...object.status, ...status }) !== text(object.status ?? {}))
      yield* this.patch(object, { status: status as JsonObject }, ready?.message ?? '');
  }

  /** Records an Event, and logs its message. */
  // oxlint-disable-next-line max-params -- as client-go's Eventf
  record(object: FluxObject, type: 'Normal' | 'Warning', reason: string, message: string): void {
    this.recorder.record(object, { type, reason, message });
    this.log(type === 'Normal' ? 'info' : 'error', message, keyOf(object));
  }

  /** Reports those of an object's settings that are not simulated, also as Events. */
  report(object: FluxObject, declaration: SettingsDeclaration, given: object): void {
    const settings = Object.entries(given).map(([name, value]): GivenSetting => [
      name,
      String(value),
    ]);
    const subject = `${object.kind} ${keyOf(object)}`;
    for (const message of reportNotSimulated(this.process, declaration, settings, subject))
      this.recorder.record(object, { type: 'Warning', reason: 'NotSimulated', message });
  }

  // oxlint-disable-next-line max-params -- the fields of a log line
  log(level: 'info' | 'error', msg: string, key?: string, error?: string): void {
    const ts = formatMicroTime(this.process.site.clock).replace(/\d{3}Z$/, 'Z');
    const [namespace, name] = key?.split('/') ?? [];
    const controllerKind = key && this.resource.kind;
    const line = { level, ts, msg, controllerKind, namespace, name, error };
    this.process.printError(`${JSON.stringify(line)}\n`);
  }
}
