/**
 * Enforces a namespace's ResourceQuotas. A request's usage is first added to the quotas' status by
 * compare-and-swap. Requests that arrive meanwhile wait and are charged as one batch. Follows
 * apiserver pkg/admission/plugin/resourcequota (admission.go, controller.go, resource_access.go).
 *
 * Simplified (Quotas and limits): You cannot make a resource require a quota (`limitedResources`).
 * kubeadm does not configure that either.
 */
import { evaluatorOf } from '../../../api/quota/evaluator.ts';
import { areEqual, readResources, writeResources } from '../../../api/quota/resource-lists.ts';
import { resourceOf } from '../../../api/kind.ts';
import type { ApiObject } from '../../../api/object.ts';
import { StatusError, conflict, internalError } from '../../../api/status.ts';
import type { ResourceQuota } from '../../../api/types.gen.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { type RequestContext, type Server, pause } from '../request-context.ts';
import type { Resource } from '../resource.ts';
import { readEntry } from '../storage.ts';
import type { StoredEntry } from '../stored.ts';
import { updateObject } from '../updating.ts';
import { entriesOf } from './namespace-contents.ts';
import type { AdmissionAttributes, AdmissionPlugin } from './plugin.ts';
import { type RunningQuota, chargeQuotas } from './quota-charge.ts';

const retriesMax = 3;
/** The maximum time that a request waits in the queue. */
const queueTimeoutMs = 10_000;
const pollMs = 1;

export const resourceQuotaPlugin: AdmissionPlugin = {
  name: 'ResourceQuota',
  handles({ operation, resource: { kind }, context }) {
    if (!kind.namespaced) return false;
    const { subresource } = context.route;
    if (operation === 'CREATE') return subresource === '';
    if (operation === 'DELETE' || kind.group !== '') return false;
    if (kind.kind === 'Pod') return subresource === 'resize';
    return subresource === '' && evaluatorOf(kind.plural)?.countsUpdates === true;
  },
  *validate(attributes) {
    const { context } = attributes;
    if (evaluatorOf(resourceOf(attributes.resource.kind)) === undefined) return;
    const { namespace } = context.route;
    if (entriesOf(context.server, 'resourcequotas', namespace).length === 0) return;
    yield* queueOf(context.server, namespace).admit(attributes);
  },
};

interface Waiter {
  readonly attributes: AdmissionAttributes;
  /** The decision, or undefined while the request is waiting. */
  outcome: 'admitted' | StatusError | undefined;
}

const queues = new WeakMap<Server, Map<string, NamespaceQueue>>();

function queueOf(server: Server, namespace: string): NamespaceQueue {
  let byNamespace = queues.get(server);
  if (byNamespace === undefined) queues.set(server, (byNamespace = new Map()));
  let queue = byNamespace.get(namespace);
  if (queue === undefined) byNamespace.set(namespace, (queue = new NamespaceQueue()));
  return queue;
}

/** The waiting requests of one namespace. One of them at a time charges the whole batch. */
class NamespaceQueue {
  private waiting: Waiter[] = [];
  private isBusy = false;
  /** The quotas as this server last wrote them, because its cache may be behind. */
  private readonly written = new Map<string, StoredEntry>();

  *admit(attributes: AdmissionAttributes): Coroutine {
    const waiter: Waiter = { attributes, outcome: undefined };
    this.waiting.push(waiter);
    try {
      yield* this.decide(waiter);
    } finally {
      this.waiting = this.waiting.filter((one) => one !== waiter);
    }
    if (waiter.outcome instanceof StatusError) throw waiter.outcome;
  }

  private *decide(waiter: Waiter): Coroutine {
    const { context } = waiter.attributes;
    const until = context.server.site.now + queueTimeoutMs;
    while (waiter.outcome === undefined) {
      if (context.server.site.now > until) {
        throw new StatusError(internalError('resource quota evaluation timed out'));
      }
      if (this.isBusy) yield* pause(pollMs);
      else yield* this.work(context);
    }
  }

  private *work(context: RequestContext): Coroutine {
    const batch = this.waiting;
    this.waiting = [];
    this.isBusy = true;
    try {
      yield* this.chargeAll(context, batch, this.latestQuotas(context), retriesMax);
    } finally {
      this.isBusy = false;
      // If this request was cancelled midway, the next one retries the undecided requests.
      this.waiting.unshift(...batch.filter(({ outcome }) => outcome === undefined));
    }
  }

  private latestQuotas({ server, route }: RequestContext): readonly StoredEntry[] {
    return entriesOf(server, 'resourcequotas', route.namespace).map((entry) => {
      const own = this.written.get(entry.key);
      if (own !== undefined && own.modRevision > entry.modRevision) return own;
      this.written.delete(entry.key);
      return entry;
    });
  }

  private *chargeAll(
    context: RequestContext,
    batch: readonly Waiter[],
    entries: readonly StoredEntry[],
    retries: number,
  ): Coroutine {
    const before = entries.map(runningQuota);
    let running: readonly RunningQuota[] = before;
    const charged: Waiter[] = [];
    for (const waiter of batch) {
      if (waiter.outcome !== undefined) continue;
      const next = tryCharge(running, waiter);
      if (next === undefined) continue;
      charged.push(waiter);
      running = next;
    }
    const problem = yield* this.writeChanged(context, entries, before, running);
    if (problem === undefined) for (const waiter of charged) waiter.outcome = 'admitted';
    else if (retries === 0) for (const waiter of charged) waiter.outcome = problem.error;
    else
      yield* this.chargeAll(
        context,
        charged,
        yield* rereadQuotas(context, problem.stale),
        retries - 1,
      );
  }

  /**
   * Writes the changed quotas. On failure, returns the error and the quotas that could not be
   * written.
   */
  private *writeChanged(
    context: RequestContext,
    entries: readonly StoredEntry[],
    before: readonly RunningQuota[],
    after: readonly RunningQuota[],
  ): Coroutine<
    { readonly error: StatusError; readonly stale: readonly StoredEntry[] } | undefined
  > {
    const stale: StoredEntry[] = [];
    let error: StatusError | undefined;
    for (const [index, entry] of entries.entries()) {
      const used = after[index]?.used ?? {};
      if (areEqual(used, before[index]?.used ?? {})) continue;
      try {
        const status = { ...(entry.object as ResourceQuota).status, used: writeResources(used) };
        this.written.set(entry.key, yield* writeStatus(context, entry, status));
      } catch (problem) {
        if (!(problem instanceof StatusError)) throw problem;
        error = problem;
        stale.push(entry);
      }
    }
    return error === undefined ? undefined : { error, stale };
  }
}

const runningQuota = ({ object }: StoredEntry): RunningQuota => {
  const quota = object as ResourceQuota;
  return {
    quota,
    hard: readResources(quota.status?.hard),
    used: readResources(quota.status?.used),
  };
};

/**
 * Returns the quotas with a request's usage added, or undefined if it is decided without a write.
 */
function tryCharge(
  running: readonly RunningQuota[],
  waiter: Waiter,
): readonly RunningQuota[] | undefined {
  const { attributes } = waiter;
  try {
    const next = chargeQuotas(running, attributes);
    if (attributes.options?.isDryRun !== true && next !== running) return next;
    waiter.outcome = 'admitted';
  } catch (problem) {
    if (!(problem instanceof StatusError)) throw problem;
    waiter.outcome = problem;
  }
  return undefined;
}

function* writeStatus(
  context: RequestContext,
  { key, object, modRevision }: StoredEntry,
  status: object,
) {
  const resource = context.server.registry.named('resourcequotas') as Resource;
  const { name } = object.metadata;
  return yield* updateObject(context, {
    resource,
    key,
    name,
    subresource: 'status',
    options: { isDryRun: false, manager: 'kube-apiserver', validation: 'Ignore', isForced: false },
    // oxlint-disable-next-line require-yield -- a change is a coroutine
    *change(current) {
      if (current.modRevision !== modRevision) {
        throw new StatusError(conflict(resource.kind, name));
      }
      const next = { ...current.object, status } as unknown as ApiObject;
      return { object: next, tracked: next };
    },
  });
}

/** Rereads quotas from etcd. Deleted ones are dropped. */
function* rereadQuotas(
  context: RequestContext,
  stale: readonly StoredEntry[],
): Coroutine<readonly StoredEntry[]> {
  const found: StoredEntry[] = [];
  for (const { key } of stale) {
    const entry = yield* readEntry(context, key);
    if (entry !== undefined) found.push(entry);
  }
  return found;
}
