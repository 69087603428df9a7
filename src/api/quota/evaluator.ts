/**
 * Evaluators compute how much of a quota the objects of a kind use. Follows apiserver pkg/quota/v1
 * (interfaces.go, generic/evaluator.go) and pkg/quota/v1/evaluator/core/registry.go.
 */
import type { ApiObject } from '../object.ts';
import { addQuantities, quantityOf } from '../quantity.ts';
import type { ResourceQuota } from '../types.gen.ts';
import { claimEvaluator } from './claims.ts';
import { podEvaluator } from './pods.ts';
import { type Resources, namesOf, readResources } from './resource-lists.ts';
import { serviceEvaluator } from './services.ts';

/** One condition of a quota's scopes or scope selector. */
export interface ScopeRequirement {
  readonly scopeName: string;
  readonly operator: string;
  readonly values?: readonly string[];
}

export interface Evaluator {
  /** Whether an update can change an object's usage. */
  readonly countsUpdates: boolean;
  /** Filters a quota's resource names to those that this kind uses. */
  readonly matching: (names: readonly string[]) => readonly string[];
  readonly isInScope: (requirement: ScopeRequirement, object: ApiObject) => boolean;
  /** Returns an error message if the object does not specify a resource that the quota limits. */
  readonly missing?: (bounded: readonly string[], object: ApiObject) => string | undefined;
  readonly usage: (object: ApiObject, nowMs: number) => Resources;
}

/** Legacy resource names from before `count/…`. */
const aliases: Readonly<Record<string, string>> = {
  configmaps: 'configmaps',
  resourcequotas: 'resourcequotas',
  replicationcontrollers: 'replicationcontrollers',
  secrets: 'secrets',
};

const special: Readonly<Record<string, Evaluator>> = {
  pods: podEvaluator,
  services: serviceEvaluator,
  persistentvolumeclaims: claimEvaluator,
};

/** Resources that quotas never count (pkg/quota/v1/install/registry.go). */
const uncounted = new Set(['events', 'events.events.k8s.io', 'bindings']);

const counters = new Map<string, Evaluator>();

/**
 * Returns the evaluator of a resource, or undefined if quotas do not count it.
 * @param resource such as `pods` or `deployments.apps`.
 */
export function evaluatorOf(resource: string): Evaluator | undefined {
  if (uncounted.has(resource)) return undefined;
  const known = special[resource] ?? counters.get(resource);
  if (known !== undefined) return known;
  const made = counterOf(resource);
  counters.set(resource, made);
  return made;
}

/** Creates an evaluator that only counts objects. */
function counterOf(resource: string): Evaluator {
  const alias = aliases[resource];
  const names = [`count/${resource}`, ...(alias === undefined ? [] : [alias])];
  const one = readResources(Object.fromEntries(names.map((name) => [name, '1'])));
  return {
    countsUpdates: false,
    matching: (quotaNames) => quotaNames.filter((name) => names.includes(name)),
    isInScope: () => false,
    usage: () => one,
  };
}

/** A quota's scopes and its scope selector, as one list. */
export const scopesOf = ({ spec }: ResourceQuota): readonly ScopeRequirement[] => [
  ...(spec?.scopes ?? []).map((scopeName) => ({ scopeName, operator: 'Exists' })),
  ...((spec?.scopeSelector?.matchExpressions ?? []) as readonly ScopeRequirement[]),
];

/** Whether an object is within all of the scopes. */
export const isInScopes = (
  evaluator: Evaluator,
  scopes: readonly ScopeRequirement[],
  object: ApiObject,
): boolean => scopes.every((scope) => evaluator.isInScope(scope, object));

/**
 * Sums the usage of objects of one kind. Returns undefined if the quota does not limit the kind.
 */
export function usageOf(
  evaluator: Evaluator,
  quota: ResourceQuota,
  objects: readonly ApiObject[],
  nowMs: number,
): Resources | undefined {
  const names = evaluator.matching(namesOf(quota.spec?.hard));
  if (names.length === 0) return undefined;
  const scopes = scopesOf(quota);
  const usages = objects
    .filter((object) => isInScopes(evaluator, scopes, object))
    .map((object) => evaluator.usage(object, nowMs));
  const totalOf = (name: string) =>
    usages.reduce(
      (sum, { [name]: used }) => (used ? addQuantities(sum, used) : sum),
      quantityOf(0),
    );
  return Object.fromEntries(names.map((name) => [name, totalOf(name)]));
}
