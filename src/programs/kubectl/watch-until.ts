/**
 * Waits for a condition on an object, with a list followed by a watch. Follows kubectl
 * pkg/cmd/wait/wait.go and client-go tools/watch.
 */
import type { JsonObject } from '../../lib/json.ts';
import { type SelectResult, select } from '../../host/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import type { ServerMessage } from '../../k8s/client/index.ts';
import type { Context } from './context.ts';
import { type Resource, resourcePath } from './discovery.ts';
import { ServerError } from './errors.ts';
import { itemsOf } from './targets.ts';

/** The object to watch. */
export interface WatchTarget {
  readonly resource: Resource;
  readonly namespace: string;
  /** Its name, or a selector: then any object that matches is passed on. */
  readonly name: string | { readonly labelSelector: string };
}

/**
 * Watches an object until `isDone` returns true. It gets undefined if the object does not exist.
 * Returns false if the simulated time `untilMs` passes first.
 */
export function* watchUntil(
  context: Context,
  target: WatchTarget,
  isDone: (object: JsonObject | undefined) => boolean,
  untilMs = Infinity,
): Coroutine<boolean> {
  const { resource, namespace, name } = target;
  const path = resourcePath(resource, namespace);
  const selectors = typeof name === 'string' ? { fieldSelector: `metadata.name=${name}` } : name;
  for (;;) {
    const list = yield* context.request({
      path,
      query: { ...selectors, limit: '500', resourceVersion: '0' },
    });
    const [object] = itemsOf(list);
    if (isDone(object)) return true;
    const resourceVersion = String((list['metadata'] as JsonObject)['resourceVersion'] ?? '0');
    const outcome = yield* followWatch(
      context,
      {
        path,
        query: { ...selectors, resourceVersion, allowWatchBookmarks: 'true', watch: 'true' },
      },
      isDone,
      untilMs,
    );
    if (outcome !== 'again') return outcome === 'done';
  }
}

function* followWatch(
  context: Context,
  call: { path: string; query: Readonly<Record<string, string>> },
  isDone: (object: JsonObject | undefined) => boolean,
  untilMs: number,
): Coroutine<'done' | 'late' | 'again'> {
  const { open } = yield* context.stream(call);
  if (open === undefined) return 'again';
  try {
    for (;;) {
      const left = untilMs - context.process.site.now;
      if (left <= 0) return 'late';
      const found: SelectResult | undefined = yield* select(
        [open.inbox],
        left === Infinity ? undefined : left,
      );
      if (found === undefined) return 'late';
      const message = found.value as ServerMessage | undefined;
      if (message === undefined) return 'again';
      if (message.type !== 'event') continue;
      const { type, object } = message.event;
      if (type === 'ERROR') {
        if ((object as { code?: number }).code === 410) return 'again';
        throw new ServerError(object as never);
      }
      if (type !== 'BOOKMARK' && isDone(type === 'DELETED' ? undefined : object)) return 'done';
    }
  } finally {
    open.cancel();
  }
}
