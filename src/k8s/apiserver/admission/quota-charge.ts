/**
 * Charges one request to a namespace's quotas, or rejects it. Follows apiserver
 * pkg/admission/plugin/resourcequota/controller.go (CheckRequest).
 */
import { type Evaluator, evaluatorOf, isInScopes, scopesOf } from '../../../api/quota/evaluator.ts';
import {
  type Resources,
  addResources,
  exceeding,
  maskResources,
  namesOf,
  resourcesText,
  subtractResources,
  withoutZeros,
} from '../../../api/quota/resource-lists.ts';
import { resourceOf } from '../../../api/kind.ts';
import type { ApiObject } from '../../../api/object.ts';
import type { ResourceQuota } from '../../../api/types.gen.ts';
import type { AdmissionAttributes } from './plugin.ts';
import { forbid } from './forbid.ts';

/** A quota, with a usage that includes the requests admitted so far. */
export interface RunningQuota {
  readonly quota: ResourceQuota;
  readonly hard: Resources;
  readonly used: Resources;
}

/**
 * Returns the quotas with the request's usage added, or the same array if nothing is charged.
 * Throws a StatusError to reject the request.
 */
export function chargeQuotas(
  quotas: readonly RunningQuota[],
  attributes: AdmissionAttributes,
): readonly RunningQuota[] {
  const { context, resource, object, previous } = attributes;
  const evaluator = evaluatorOf(resourceOf(resource.kind));
  if (evaluator === undefined || object === undefined) return quotas;
  const applicable = quotas.filter((one) => quotaApplies(attributes, evaluator, one, object));
  if (applicable.length === 0) return quotas;
  const nowMs = context.server.site.clock;
  const usage = evaluator.usage(object, nowMs);
  const negative = namesOf(usage).filter((name) => (usage[name]?.nanos ?? 0n) < 0n);
  if (negative.length > 0) {
    forbid(attributes, `quota usage is negative for resource(s): ${negative.join(',')}`);
  }
  const before = previous === undefined ? undefined : evaluator.usage(previous, nowMs);
  let isChanged = false;
  const next = quotas.map((one) => {
    if (!applicable.includes(one)) return one;
    const isCounted =
      previous !== undefined && isInScopes(evaluator, scopesOf(one.quota), previous);
    const delta = isCounted && before !== undefined ? subtractResources(usage, before) : usage;
    const requested = maskResources(withoutZeros(delta), namesOf(one.hard));
    if (namesOf(requested).length === 0) return one;
    isChanged = true;
    return charged(attributes, one, requested);
  });
  return isChanged ? next : quotas;
}

/**
 * Whether a quota applies to the object. Rejects an object that lacks a value that the quota needs.
 */
function quotaApplies(
  attributes: AdmissionAttributes,
  evaluator: Evaluator,
  { quota, hard, used }: RunningQuota,
  object: ApiObject,
): boolean {
  const names = evaluator.matching(namesOf(hard));
  if (names.length === 0 || !isInScopes(evaluator, scopesOf(quota), object)) return false;
  const { name } = quota.metadata;
  const missing = evaluator.missing?.(names, object);
  if (missing !== undefined) forbid(attributes, `failed quota: ${name}: ${missing}`);
  if (names.some((each) => used[each] === undefined)) {
    forbid(attributes, `status unknown for quota: ${name}, resources: ${names.join(',')}`);
  }
  return true;
}

function charged(
  attributes: AdmissionAttributes,
  one: RunningQuota,
  requested: Resources,
): RunningQuota {
  const used = addResources(one.used, requested);
  const exceeded = exceeding(maskResources(used, namesOf(requested)), one.hard);
  if (exceeded.length > 0) {
    const text = (list: Resources) => resourcesText(maskResources(list, exceeded));
    forbid(
      attributes,
      `exceeded quota: ${one.quota.metadata.name}, requested: ${text(requested)}, ` +
        `used: ${text(one.used)}, limited: ${text(one.hard)}`,
    );
  }
  return { ...one, used };
}
