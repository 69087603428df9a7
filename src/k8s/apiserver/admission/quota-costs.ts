/** Computes the cost of a request to each ResourceQuota, and whether the quotas allow it. */
import type { ApiObject } from '../../../api/object.ts';
import { type Evaluator, isInScopes, scopesOf } from '../../../api/quota/evaluator.ts';
import {
  type Resources,
  addResources,
  exceeding,
  maskResources,
  namesOf,
  readResources,
  resourcesText,
  subtractResources,
  withoutZeros,
} from '../../../api/quota/resource-lists.ts';
import type { ResourceQuota } from '../../../api/types.gen.ts';
import type { Refusal } from '../refusals.ts';
import type { StoredEntry } from '../stored.ts';
import type { AdmissionAttributes } from './plugin.ts';

/** A stored quota, and its balance after the requests that were charged since it was read. */
export interface QuotaAccount {
  readonly entry: StoredEntry;
  readonly hard: Resources;
  readonly used: Resources;
  balance: Resources;
}

export function accountOf(entry: StoredEntry): QuotaAccount {
  const { status } = entry.object as ResourceQuota;
  const used = readResources(status?.used);
  return { entry, hard: readResources(status?.hard), used, balance: used };
}

/** The effect of a request on one quota that governs its object. */
interface Charge {
  readonly account: QuotaAccount;
  readonly name: string;
  /** The quota's resources that objects of this kind use. */
  readonly limited: readonly string[];
  /** A message, if the object does not specify all of those. */
  readonly missing: string | undefined;
  /** The usage of the whole object. */
  readonly usage: Resources;
  readonly cost: Resources;
}

/** Returns the charges that are not zero, or the reason to refuse the request. */
export function priceRequest(
  { context, object, previous }: AdmissionAttributes,
  evaluator: Evaluator,
  accounts: readonly QuotaAccount[],
): readonly Charge[] | string {
  if (object === undefined) return [];
  const usageOf = (one: ApiObject): Resources => evaluator.usage(one, context.server.site.clock);
  const usage = usageOf(object);
  const charges = accounts.flatMap((account): Charge[] => {
    const quota = account.entry.object as ResourceQuota;
    const scopes = scopesOf(quota);
    const names = namesOf(account.hard);
    const limited = evaluator.matching(names);
    if (limited.length === 0 || !isInScopes(evaluator, scopes, object)) return [];
    const wasCounted = previous !== undefined && isInScopes(evaluator, scopes, previous);
    const growth = wasCounted ? subtractResources(usage, usageOf(previous)) : usage;
    const cost = withoutZeros(maskResources(growth, names));
    const missing = evaluator.missing?.(limited, object);
    return [{ account, name: quota.metadata.name, limited, missing, usage, cost }];
  });
  const reason = ranks.flatMap((rank) => charges.map(rank)).find(Boolean);
  return reason || charges.filter(({ cost }) => namesOf(cost).length > 0);
}

/** The refusals by precedence. Within a rank, the earliest quota gives the message. */
const ranks: readonly Refusal<Charge>[] = [
  ({ account, name, limited, missing }) =>
    missing !== undefined
      ? `failed quota: ${name}: ${missing}`
      : limited.some((resource) => account.balance[resource] === undefined) &&
        `status unknown for quota: ${name}, resources: ${limited.join(',')}`,
  ({ usage }) => {
    const negative = namesOf(usage).filter((resource) => (usage[resource]?.nanos ?? 0n) < 0n);
    return negative.length > 0 && `quota usage is negative for resource(s): ${negative.join(',')}`;
  },
  ({ account: { balance, hard }, name, cost }) => {
    const exceeded = exceeding(addResources(balance, cost), maskResources(hard, namesOf(cost)));
    const show = (list: Resources): string => resourcesText(maskResources(list, exceeded));
    return (
      exceeded.length > 0 &&
      `exceeded quota: ${name}, requested: ${show(cost)}, used: ${show(balance)}, limited: ${show(hard)}`
    );
  },
];
