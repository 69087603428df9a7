/** Records the usage of concurrent requests in one namespace's quotas, with shared writes. */
import type { Evaluator } from '../../../api/quota/evaluator.ts';
import { addResources, areEqual, writeResources } from '../../../api/quota/resource-lists.ts';
import { StatusError, conflict, internalError } from '../../../api/status.ts';
import type { ResourceQuota } from '../../../api/types.gen.ts';
import { type Coroutine, assert } from '../../../kernel/index.ts';
import { loopbackOptions } from '../write-options.ts';
import { type RequestContext, pause } from '../request-context.ts';
import { readEntry } from '../storage.ts';
import type { StoredEntry } from '../stored.ts';
import { updateObject } from '../updating.ts';
import { entriesOf } from './namespace-contents.ts';
import type { AdmissionAttributes } from './plugin.ts';
import { type QuotaAccount, accountOf, priceRequest } from './quota-costs.ts';

/** True if a request is admitted. Otherwise the reason to forbid it, or an error. */
type Verdict = true | string | StatusError;

interface QuotaRequest {
  readonly attributes: AdmissionAttributes;
  readonly evaluator: Evaluator;
  verdict?: Verdict;
}

const timeoutMs = 10_000;
const roundsMax = 4;

const isUndecided = ({ verdict }: QuotaRequest): boolean => verdict === undefined;

export class QuotaLedger {
  private queue: QuotaRequest[] = [];
  private hasWriter = false;
  /** The written quotas that the cache may not have yet, by key. */
  private readonly written = new Map<string, StoredEntry>();

  /** Waits for a verdict. A request that finds no writer writes for all that are queued. */
  *submit(request: QuotaRequest): Coroutine<Verdict> {
    const { context } = request.attributes;
    const { site } = context.server;
    const arrivedAt = site.now;
    this.queue.push(request);
    try {
      while (request.verdict === undefined) {
        if (site.now - arrivedAt > timeoutMs) {
          return new StatusError(internalError('resource quota evaluation timed out'));
        }
        yield* this.hasWriter ? pause(1) : this.settle(context, this.queue.splice(0));
      }
      return request.verdict;
    } finally {
      this.queue = this.queue.filter((other) => other !== request);
    }
  }

  /** Decides a batch. Each further round repeats only the quotas whose write failed. */
  private *settle(context: RequestContext, batch: readonly QuotaRequest[]): Coroutine {
    this.hasWriter = true;
    try {
      let entries = entriesOf(context.server, 'resourcequotas', context.route.namespace).map(
        (entry) => this.newest(entry),
      );
      for (let round = 1; batch.some(isUndecided); round++) {
        const failures = yield* this.store(context, planRound(batch.filter(isUndecided), entries));
        if (failures.size > 0 && round < roundsMax)
          entries = yield* readExisting(context, failures.keys());
        else for (const request of batch) request.verdict ??= [...failures.values()].at(-1) ?? true;
      }
    } finally {
      // If this writer was cancelled or failed, the next one takes over.
      this.queue.unshift(...batch.filter(isUndecided));
      this.hasWriter = false;
    }
  }

  private newest(cached: StoredEntry): StoredEntry {
    const { key, modRevision } = cached;
    if ((this.written.get(key)?.modRevision ?? 0) <= modRevision) this.written.delete(key);
    return this.written.get(key) ?? cached;
  }

  /** Writes the balances. Returns the failures by key. */
  private *store(
    context: RequestContext,
    accounts: readonly QuotaAccount[],
  ): Coroutine<Map<string, StatusError>> {
    const failures = new Map<string, StatusError>();
    for (const account of accounts) {
      try {
        this.written.set(account.entry.key, yield* swapBalance(context, account));
      } catch (error) {
        if (!(error instanceof StatusError)) throw error;
        failures.set(account.entry.key, error);
      }
    }
    return failures;
  }
}

/** Decides the requests that need no write. Returns the accounts that the others change. */
function planRound(
  requests: readonly QuotaRequest[],
  entries: readonly StoredEntry[],
): QuotaAccount[] {
  const accounts = entries.map(accountOf);
  for (const request of requests) {
    const price = priceRequest(request.attributes, request.evaluator, accounts);
    if (typeof price === 'string') request.verdict = price;
    else if (price.length === 0 || request.attributes.options?.isDryRun) request.verdict = true;
    else
      for (const { account, cost } of price) account.balance = addResources(account.balance, cost);
  }
  return accounts.filter(({ used, balance }) => !areEqual(used, balance));
}

function swapBalance(
  context: RequestContext,
  { entry, balance }: QuotaAccount,
): Coroutine<StoredEntry> {
  const resource = context.server.registry.named('resourcequotas');
  assert(resource !== undefined, 'a stored quota has a resource');
  const { name } = entry.object.metadata;
  return updateObject(context, {
    resource,
    key: entry.key,
    name,
    subresource: 'status',
    options: loopbackOptions,
    *change(base) {
      if (base.modRevision !== entry.modRevision)
        throw new StatusError(conflict(resource.kind, name));
      const quota = base.object as ResourceQuota;
      const object = { ...quota, status: { ...quota.status, used: writeResources(balance) } };
      return { object, tracked: object };
    },
  });
}

function* readExisting(context: RequestContext, keys: Iterable<string>): Coroutine<StoredEntry[]> {
  const entries: (StoredEntry | undefined)[] = [];
  for (const key of keys) entries.push(yield* readEntry(context, key));
  return entries.filter((entry) => entry !== undefined);
}
