/** Finds the binding that grants a permission, or that was probably meant to. */
import type { Role, RoleBinding } from '../../../api/types.gen.ts';
import { isAllowedByRule, isSubject } from '../../../k8s/apiserver/rbac.ts';
import { mayMean } from '../../../lib/near-miss.ts';
import type { ClusterState } from '../../../trace/cluster-state.ts';
import { attributesOf, bindingsOf, userOf } from '../functions/permissions.ts';
import type { Finding, NearestBinding, PermissionFinding } from './finding.ts';
import { subjectOfObject } from './near-names.ts';

interface Candidate {
  readonly binding: NearestBinding;
  readonly isOwn: boolean;
  /** The lowest is the nearest. */
  readonly distance: number;
}

/** @param start the cluster when the step began. */
export function withNearestBinding(
  finding: PermissionFinding,
  now: ClusterState,
  start: ClusterState,
): Finding {
  const [nearest] = bindingsOf(now)
    .flatMap((binding) => candidateOf(binding, finding, now, start) ?? [])
    .filter(({ binding }) => (binding.flaw === 'none') !== finding.isWanted)
    .sort((a, b) => Number(b.isOwn) - Number(a.isOwn) || a.distance - b.distance);
  return nearest ? { ...finding, binding: nearest.binding, isOwn: nearest.isOwn } : finding;
}

function candidateOf(
  binding: RoleBinding,
  finding: PermissionFinding,
  now: ClusterState,
  start: ClusterState,
): Candidate | undefined {
  const { metadata, roleRef, subjects = [] } = binding;
  const { namespace } = metadata;
  const lastPart = (name: string): string => name.slice(name.lastIndexOf(':') + 1);
  const bound = subjects.find((each) => isSubject(each, userOf(finding.user), namespace ?? ''));
  const grantee =
    bound ?? subjects.find(({ name }) => mayMean(lastPart(name), lastPart(finding.user)));
  const isBuiltIn = /^(system|kubeadm):/.test(metadata.name);
  if (grantee === undefined || (isBuiltIn && finding.isWanted)) return undefined;
  const roleNamespace = roleRef.kind === 'Role' ? namespace : undefined;
  const role = now.find<Role>(roleRef.kind, roleRef.name, roleNamespace);
  const attributes = attributesOf(finding);
  const checks = [
    ['namespace', (namespace ?? finding.namespace) === finding.namespace],
    ['grantee', bound !== undefined],
    ['no-role', role !== undefined],
    ['rules', !role || role.rules?.some((rule) => isAllowedByRule(rule, attributes))],
  ] as const;
  const flaws = checks.flatMap(([flaw, isFine]) => (isFine ? [] : flaw));
  const [flaw = 'none'] = flaws;
  const written = flaw === 'rules' || flaw === 'none' ? [binding, role] : [binding];
  const isOwn = written.some((each) => each && start.of(each.kind).get(each.metadata.uid) !== each);
  // An older binding that differs in several ways has another purpose.
  if (!isOwn && flaws.length > 1) return undefined;
  const { kind, name } = grantee;
  return {
    isOwn,
    // A role with other rules may have another purpose too, above all a ClusterRole such as `view`.
    distance: flaws.length + (flaws.includes('rules') ? (roleNamespace ? 1.25 : 1.5) : 0),
    binding: {
      object: subjectOfObject(binding),
      role: { kind: roleRef.kind, name: roleRef.name, namespace: roleNamespace },
      grantee: {
        kind,
        name,
        namespace: kind === 'ServiceAccount' ? grantee.namespace || namespace : undefined,
      },
      flaw,
    },
  };
}
