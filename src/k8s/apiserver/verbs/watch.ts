/**
 * The watch verb: streams the changes after a revision, or first the current state as ADDED events.
 * Follows apiserver pkg/endpoints/handlers/{get,watch}.go and pkg/storage/cacher.
 */
import type { JsonObject } from '../../../lib/json.ts';
import {
  type Status,
  StatusError,
  tooManyRequests,
  tooOldResourceVersion,
} from '../../../api/status.ts';
import { partialObject, columnsIn } from '../../../api/table.ts';
import type { ApiResponse, WatchEvent } from '../../client/wire.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { type RequestContext, jsonResponse, param, emptyMetadata } from '../request-context.ts';
import { isTrue } from '../paths.ts';
import { formOf, objectForClient, tableOf } from '../present.ts';
import type { Resource } from '../resource.ts';
import { parseFilter, wantsInitialEvents, versionsOf } from '../list-options.ts';
import type { StoredEntry } from '../stored.ts';
import { type Watcher, notifyWatcher } from '../watchers.ts';
import { currentRevision, listCached } from './list.ts';

/** The interval between bookmark events. */
const bookmarkMs = 60_000;
const initialEventsEnd = 'k8s.io/initial-events-end';

export function* watch(context: RequestContext): Coroutine<ApiResponse | undefined> {
  const resource = context.route.resource as Resource;
  const filter = parseFilter(context, resource);
  const { resourceVersion } = versionsOf(context, true);
  const { cache } = resource;
  if (!cache.isReady) {
    throw new StatusError(tooManyRequests('storage is (re)initializing', 1));
  }
  const isInitial =
    resourceVersion === '' || resourceVersion === '0' || wantsInitialEvents(context);
  if (isInitial && resourceVersion === '') yield* currentRevision(context);
  const past = isInitial ? [] : cache.since(Number(resourceVersion));
  if (typeof past === 'number')
    return respondExpired(context, tooOldResourceVersion(resourceVersion, String(past)));
  const session = new WatchSession(context, resource);
  // The client may come from another server that was ahead of this one.
  const seen = isInitial || !context.server.etcd.hasPeers ? 0 : Number(resourceVersion);
  const watcher: Watcher = {
    filter,
    notify: (type, entry) => {
      if (seen === 0 || cache.revision > seen) session.send(type, entry);
    },
    end: () => context.stream.end(),
  };
  context.stream.begin(jsonResponse(context, 200, ''));
  if (isInitial) {
    const { entries, metadata } = listCached(resource, filter);
    for (const entry of entries) session.send('ADDED', entry);
    if (wantsInitialEvents(context)) session.bookmark(Number(metadata.resourceVersion), true);
  }
  for (const event of past) notifyWatcher(resource.store.kind, watcher, event);
  cache.watchers.add(watcher);
  session.start(() => cache.watchers.remove(watcher));
  return undefined;
}

/** Responds to a watch from an expired revision with a single ERROR event. */
function respondExpired(context: RequestContext, status: Status): undefined {
  context.stream.begin(jsonResponse(context, 200, ''));
  context.stream.event({ type: 'ERROR', object: status as unknown as JsonObject });
  context.stream.end();
  return undefined;
}

/** One open watch: formats its events, sends bookmarks, and ends it at its timeout. */
class WatchSession {
  private readonly context: RequestContext;
  private readonly resource: Resource;
  private readonly form: ReturnType<typeof formOf>;
  private isFirst = true;
  private address = 0;

  constructor(context: RequestContext, resource: Resource) {
    this.context = context;
    this.resource = resource;
    this.form = formOf(context);
  }

  /**
   * Starts the timers. By default a watch ends after 30 to 60 minutes, so that clients spread over
   * the servers.
   * @param onEnd called once, when the stream ends.
   */
  start(onEnd: () => void): void {
    const { site, options } = this.context.server;
    const asked = Number(param(this.context, 'timeoutSeconds') || 0);
    const timeoutMs =
      asked > 0
        ? asked * 1000
        : options.minRequestTimeoutMs *
          (1 + site.randomFor('watch timeout', this.context.request.path).fraction());
    this.address = site.register(this);
    this.context.stream.ended = () => {
      site.unregister(this.address);
      onEnd();
    };
    this.context.stream.endAfter(timeoutMs);
    if (isTrue(this.context.request.query?.['allowWatchBookmarks'])) this.schedule(timeoutMs);
  }

  /** Called by the kernel when a bookmark is due. */
  receive(event: { readonly leftMs: number }): void {
    this.bookmark(this.resource.cache.revision, false);
    this.schedule(event.leftMs);
  }

  send(type: WatchEvent['type'], entry: StoredEntry): void {
    this.context.stream.event({ type, object: this.shape(entry) });
  }

  bookmark(revision: number, isInitialEnd: boolean): void {
    const { kind, apiVersion } = this.resource;
    const object = {
      kind: kind.kind,
      apiVersion,
      metadata: {
        resourceVersion: String(revision),
        ...emptyMetadata(this.context),
        ...(isInitialEnd ? { annotations: { [initialEventsEnd]: 'true' } } : {}),
      },
    };
    this.context.stream.event({ type: 'BOOKMARK', object: this.bookmarkShape(object) });
  }

  /** Schedules the next bookmark: every minute, and two seconds before the timeout. */
  private schedule(leftMs: number): void {
    const wait = leftMs - 2_000 < bookmarkMs ? leftMs - 2_000 : bookmarkMs;
    if (wait <= 0) return;
    this.context.server.site.after(wait, this.address, { leftMs: leftMs - wait });
  }

  private bookmarkShape(object: JsonObject & { metadata: object }): JsonObject {
    if (this.form !== 'table') return object;
    const { resourceVersion } = object.metadata as { resourceVersion: string };
    const empty = tableOf(this.context, this.resource, [], { resourceVersion }, !this.takeFirst());
    return {
      ...(empty as JsonObject),
      rows: [
        { cells: columnsIn(this.context.server.release, this.resource.kind).map(() => ''), object },
      ],
    };
  }

  private shape(entry: StoredEntry): JsonObject {
    const object = objectForClient(this.context, this.resource, entry);
    if (this.form === 'object') return object as unknown as JsonObject;
    if (this.form === 'metadata') return partialObject(object.metadata);
    const { resourceVersion } = object.metadata;
    return tableOf(
      this.context,
      this.resource,
      [entry],
      { resourceVersion },
      !this.takeFirst(),
    ) as JsonObject;
  }

  private takeFirst(): boolean {
    const { isFirst } = this;
    this.isFirst = false;
    return isFirst;
  }
}
