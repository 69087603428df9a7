/** Requests that RBAC refuses. */
import type { AccessAttributes } from '../../../k8s/apiserver/authorization.ts';
import type { User } from '../../../k8s/apiserver/request-context.ts';
import type { RequestReport } from '../../../k8s/apiserver/request-report.ts';
import { explainForbidden } from '../../diagnosis/cluster/refusal.ts';
import { withTarget } from '../../diagnosis/kubectl-target.ts';
import { flagOf } from '../arguments.ts';
import { type CommandFinding, errorOf, type Invocation } from '../invocation.ts';
import { scopeOf } from '../kubectl-scope.ts';

const refusal =
  /is forbidden: User "(.*?)" cannot (\w+) resource "([^"/]*)\S* in API group \S+ (?:in the namespace "(.*?)")?/;

export function checkForbidden(invocation: Invocation): CommandFinding | undefined {
  const { world } = invocation;
  const [name, verb, resource, namespace = ''] = errorOf(invocation, refusal) ?? [];
  const clusterName = scopeOf(invocation)?.clusterName;
  if (name === undefined || (world.definition.clusters && clusterName === undefined))
    return undefined;
  const { history, cluster } = world.observer.forCluster(clusterName);
  // The message lacks the user's groups, which the API server has reported.
  const report = [...history.apiReports]
    .map(({ record }) => record as unknown as RequestReport<User, AccessAttributes>)
    .findLast(
      ({ status, user, attributes: asked }) =>
        status === 403 &&
        user.name === name &&
        asked.verb === verb &&
        asked.resource === resource &&
        asked.namespace === namespace,
    );
  const finding = report && explainForbidden(cluster, report.user, report.attributes);
  if (finding === undefined) return undefined;
  return {
    problem: { is: 'diagnosis', diagnosis: { chain: [{ kind: 'User', name }], ...finding } },
    // The refused user could not run this command either.
    next: flagOf(invocation, 'as') && withTarget(finding.command, world, clusterName),
    revealsState: true,
  };
}
