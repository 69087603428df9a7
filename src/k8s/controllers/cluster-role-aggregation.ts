/**
 * Aggregated ClusterRoles, such as admin, edit and view, get the rules of the roles that they
 * select. Upstream: pkg/controller/clusterroleaggregation/clusterroleaggregation_controller.go.
 */
import { isDeepEqual } from '../../api/equal.ts';
import type { ClusterRole, PolicyRule } from '../../api/types.gen.ts';
import {
  defineController,
  type ReconcileResult,
  selectorMatches,
  nothingToDo,
  type ReconcileView,
} from '../client/index.ts';

export const clusterRoleAggregation = defineController({
  name: 'clusterrole-aggregation-controller',
  watches: { ClusterRole: (role, view) => affectedRoles(role, view) },
  reconcile,
});

/** Returns the role itself if it is aggregated, and the aggregated roles that select it. */
function affectedRoles(role: ClusterRole, view: ReconcileView): readonly string[] {
  const aggregatedRoles = view
    .of('ClusterRole')
    .list()
    .filter((one) => one !== role && isPart(role, one));
  const names = aggregatedRoles.map(({ metadata }) => metadata.name);
  return role.aggregationRule === undefined ? names : [role.metadata.name, ...names];
}

const isPart = ({ metadata }: ClusterRole, { aggregationRule }: ClusterRole): boolean =>
  metadata.labels !== undefined &&
  aggregationRule?.clusterRoleSelectors?.some((one) => selectorMatches(one)(metadata.labels)) ===
    true;

function reconcile(view: ReconcileView, name: string): ReconcileResult {
  const aggregated = view.get('ClusterRole', name);
  if (aggregated?.aggregationRule === undefined) return nothingToDo;
  const parts = view
    .of('ClusterRole')
    .list()
    .filter((role) => role.metadata.name !== name && isPart(role, aggregated))
    .toSorted((a, b) => (a.metadata.name < b.metadata.name ? -1 : 1));
  const rules: PolicyRule[] = [];
  for (const rule of parts.flatMap((part) => part.rules ?? [])) {
    if (!rules.some((one) => isDeepEqual(one, rule))) rules.push(rule);
  }
  if (isDeepEqual(rules, aggregated.rules ?? [])) return nothingToDo;
  return {
    writes: [
      {
        verb: 'update',
        kind: 'ClusterRole',
        key: name,
        body: { ...aggregated, rules },
        because: ['the roles that {} is the sum of have changed', name],
      },
    ],
  };
}
