/**
 * Keeps a copy of one kind's objects: performs the effects of the reflector's statechart (list,
 * watch) and passes the results to its target. Upstream: client-go/tools/cache/reflector.go.
 */
import type { ApiObject } from '../../api/object.ts';
import type { JsonObject } from '../../lib/json.ts';
import { Actor } from '../../kernel/index.ts';
import type { ApiClient, ApiStream } from './api-client.ts';
import { Backoff, reflectorBackoff } from './backoff.ts';
import type { StreamHandlers } from './in-flight-requests.ts';
import { networkFailureOf, isOk } from './network-failure.ts';
import { reflectorChart, type reflectorMachine } from './reflector-chart.ts';
import { collectionPath, type Resource } from './resources.ts';
import type { ApiResponse, WatchEvent } from './wire.ts';
import type { SeededRandom } from '../../kernel/random.ts';

/** Limits a list and watch to a namespace and to selectors. */
export interface ListSelection {
  readonly namespace?: string | undefined;
  readonly labelSelector?: string | undefined;
  readonly fieldSelector?: string | undefined;
}

/** The store that receives a reflector's objects. */
export interface ReflectorTarget {
  /** Replaces all objects with the result of a list. */
  replace(objects: readonly ApiObject[]): void;
  /** One change, never a BOOKMARK nor an ERROR. */
  apply(type: 'ADDED' | 'MODIFIED' | 'DELETED', object: ApiObject): void;
  listFailed?(response: ApiResponse): void;
}

interface ListBody {
  readonly metadata?: { readonly resourceVersion?: string };
  readonly apiVersion?: string;
  readonly items?: readonly ApiObject[] | null;
}

/** Watches end after 5 to 10 minutes (minWatchTimeout × 1 to 2), and go on at once. */
const watchTimeoutSeconds = 300;
const shortWatchMs = 1_000;

export class Reflector implements StreamHandlers {
  private readonly client: ApiClient;
  private readonly resource: Resource;
  private readonly selection: ListSelection;
  private readonly target: ReflectorTarget;
  private readonly backoff: Backoff;
  private readonly timeouts: SeededRandom;
  private readonly actor: Actor<typeof reflectorMachine>;
  private stream: ApiStream | undefined;
  private listId = 0;
  private isStopped = false;
  private watchedSince = 0;
  private hasEvents = false;
  /** The version to resume from. '' requests the newest, and '0' any that the server has cached. */
  resourceVersion = '0';

  constructor(
    client: ApiClient,
    resource: Resource,
    selection: ListSelection,
    target: ReflectorTarget,
  ) {
    this.client = client;
    this.resource = resource;
    this.selection = selection;
    this.target = target;
    const { process } = client;
    const subject = `${process.program.name} ${resource.plural}`;
    this.backoff = new Backoff(reflectorBackoff, process.site.randomFor('retry delay', subject));
    this.timeouts = process.site.randomFor('watch timeout', subject);
    this.actor = new Actor(process.site, reflectorChart, subject, undefined, ({ type }) =>
      type === 'list' ? this.list() : this.watch(),
    );
    process.onExit(() => this.stop());
  }

  /** The current state of the statechart. */
  get state(): string {
    return this.actor.value;
  }

  stop(): void {
    if (this.isStopped) return;
    this.isStopped = true;
    this.actor.stop();
    this.stream?.cancel();
    this.client.cancel(this.listId);
  }

  event(event: WatchEvent): void {
    const object = event.object as unknown as ApiObject;
    if (event.type === 'ERROR') return this.onErrorEvent(event.object);
    this.hasEvents = true;
    this.resourceVersion = object.metadata.resourceVersion;
    if (event.type !== 'BOOKMARK') this.target.apply(event.type, object);
  }

  ended(response: ApiResponse | undefined): void {
    this.stream = undefined;
    if (this.isStopped) return;
    if (response === undefined) return this.onWatchClosed();
    const reason = networkFailureOf(response)?.reason;
    // A cleanly closed connection is a normal end of the watch; see watch() upstream.
    if (reason === 'closed') return this.onWatchClosed();
    if (response.status === 410) this.resourceVersion = '';
    const canResume = reason === 'refused' || response.status === 429;
    this.actor.send({ type: canResume ? 'refused' : 'expired', delayMs: this.delay() });
  }

  private list(): void {
    this.listId = this.client.request(
      {
        method: 'GET',
        path: this.path,
        query: this.query({ resourceVersion: this.resourceVersion }),
      },
      (response) => this.onListResponse(response),
    );
  }

  private onListResponse(response: ApiResponse): void {
    if (this.isStopped) return;
    if (!isOk(response)) {
      if (response.status === 410 || response.status === 504) this.resourceVersion = '';
      this.target.listFailed?.(response);
      this.actor.send({ type: 'failed', delayMs: this.delay() });
      return;
    }
    const body = response.body as unknown as ListBody;
    this.resourceVersion = body.metadata?.resourceVersion ?? '0';
    this.target.replace((body.items ?? []).map((item) => this.withTypeMeta(item, body.apiVersion)));
    this.actor.send({ type: 'listed' });
  }

  /** Adds kind and apiVersion, which the items of Go's typed lists do not have. */
  private withTypeMeta(item: ApiObject, apiVersion = 'v1'): ApiObject {
    if (item.kind !== undefined) return item;
    return Object.freeze({ ...item, apiVersion, kind: this.resource.kind });
  }

  private watch(): void {
    const query = this.query({
      allowWatchBookmarks: 'true',
      resourceVersion: this.resourceVersion,
      timeoutSeconds: String(Math.floor(this.timeouts.jitter(watchTimeoutSeconds, 1))),
      watch: 'true',
    });
    this.watchedSince = this.client.process.site.now;
    this.hasEvents = false;
    this.stream = this.client.stream({ method: 'GET', path: this.path, query }, this);
  }

  /** Treats a watch that ends at once without any event as an error (VeryShortWatchError). */
  private onWatchClosed(): void {
    const { now } = this.client.process.site;
    const isTooShort = now - this.watchedSince < shortWatchMs && !this.hasEvents;
    if (isTooShort) this.actor.send({ type: 'expired', delayMs: this.delay() });
    else this.actor.send({ type: 'ended' });
  }

  private onErrorEvent(status: JsonObject): void {
    this.stream?.cancel();
    this.stream = undefined;
    if (status['code'] === 410) this.resourceVersion = '';
    this.actor.send({ type: 'expired', delayMs: this.delay() });
  }

  private delay(): number {
    return this.backoff.next(this.client.process.site.now);
  }

  private get path(): string {
    return collectionPath(this.resource, this.selection.namespace);
  }

  private query(query: Readonly<Record<string, string>>): Readonly<Record<string, string>> {
    const { labelSelector, fieldSelector } = this.selection;
    return {
      ...query,
      ...(labelSelector === undefined ? {} : { labelSelector }),
      ...(fieldSelector === undefined ? {} : { fieldSelector }),
    };
  }
}
