/** Explains why RBAC refuses a request, with the role or binding that comes closest to allowing it. */
import type { Role, RoleBinding } from '../../../api/types.gen.ts';
import type { AccessAttributes } from '../../../k8s/apiserver/authorization.ts';
import { isAllowedByRule, subjectsOf } from '../../../k8s/apiserver/rbac.ts';
import type { User } from '../../../k8s/apiserver/request-context.ts';
import { mayMean } from '../../../lib/near-miss.ts';
import { quoteForTrace } from '../../../shell/interpreter/reporting.ts';
import type { ClusterState } from '../../../trace/cluster-state.ts';
import { fieldsOf, subjectIn } from '../../diagrams/rbac-grants.ts';
import type { Diagnosis, RuleFinding } from '../diagnosis.ts';
import { describeCommand, linkTo, namespaceFlag } from '../examination.ts';
import { listOf } from '../findings.ts';
import {
  adminGroup,
  hasAdminBinding,
  isDefaultRbac,
  isRbac,
  missingRole,
  roleOf,
} from './bindings.ts';
import type { RefusedRequest } from './causes.ts';

/** A binding, compared with a request. It allows the request if all three are true. */
interface Candidate {
  readonly binding: RoleBinding;
  readonly role: Role | undefined;
  readonly hasSubject: boolean;
  readonly hasScope: boolean;
  readonly hasRule: boolean;
}

/**
 * Returns why RBAC would refuse a request now, or undefined if it would allow it. A near miss has a
 * chain, which ends at the role or binding to change.
 */
export function explainForbidden(
  cluster: ClusterState,
  user: User,
  attempted: AccessAttributes,
): RuleFinding | Diagnosis | undefined {
  if (user.groups.includes('system:masters') || user.groups.includes('system:nodes'))
    return undefined;
  const all = candidatesFor(cluster, user, attempted);
  if (all.some((one) => one.hasSubject && one.hasScope && one.hasRule)) return undefined;
  if (user.groups.includes(adminGroup) && !hasAdminBinding(cluster))
    return {
      cause: { is: 'adminBindingMissing', user: user.name },
      command: 'kubectl auth can-i --list',
    };
  const request = requestOf(user, attempted);
  const candidates = all.filter(({ binding }) => !isDefaultRbac(binding));
  const applying = candidates.filter((one) => one.hasSubject && one.hasScope);
  const [nearest] = [
    ...candidates.flatMap((one) => subjectMismatch(one, request) ?? []),
    ...applying.flatMap((one) => ruleMismatches(one, request, attempted)),
    ...applying.flatMap(({ binding, role }) =>
      role ? [] : { ...missingRole(binding, cluster), chain: [linkTo(binding)] },
    ),
    ...candidates.flatMap((one) => boundElsewhere(one, request) ?? []),
  ];
  return (
    nearest ?? {
      cause: { is: 'accessNotGranted', ...request },
      command: listCommand(user, attempted),
    }
  );
}

function listCommand({ name, groups }: User, { namespace }: AccessAttributes): string {
  const own = groups.filter((group) => !group.startsWith('system:'));
  const flags = [`--as=${name}`, ...own.map((group) => `--as-group=${group}`)];
  return `kubectl auth can-i --list ${flags.map(quoteForTrace).join(' ')}${namespaceFlag(namespace)}`;
}

const candidatesFor = (
  cluster: ClusterState,
  user: User,
  attempted: AccessAttributes,
): Candidate[] =>
  ['RoleBinding', 'ClusterRoleBinding']
    .flatMap((kind) => [...cluster.of<RoleBinding>(kind).values()])
    .filter(isRbac)
    .map((binding) => {
      const role = roleOf(binding, cluster);
      const { namespace = attempted.namespace } = binding.metadata;
      return {
        binding,
        role,
        hasSubject: subjectIn(binding, user) !== undefined,
        hasScope: namespace === attempted.namespace,
        hasRule: role?.rules?.some((rule) => isAllowedByRule(rule, attempted)) === true,
      };
    });

function requestOf({ name }: User, attempted: AccessAttributes): RefusedRequest {
  const { verb, path, resource, subresource, namespace } = attempted;
  const subject = name.replace(/^system:serviceaccount:/, '');
  return {
    subjectKind: subject === name ? 'User' : 'ServiceAccount',
    subject,
    verb,
    resource: path ?? (subresource ? `${resource}/${subresource}` : resource),
    namespace,
  };
}

/** Finds a subject that has the user's name, but another kind, namespace or case. */
function subjectMismatch(
  { binding, hasScope, hasRule }: Candidate,
  request: RefusedRequest,
): Diagnosis | undefined {
  if (!hasScope || !hasRule) return undefined;
  const shortName = (name: string): string => name.replace(/^.*:/, '').toLowerCase();
  const namesake = subjectsOf(binding).find(
    ({ name }) => shortName(name) === shortName(request.subject),
  );
  if (namesake === undefined) return undefined;
  const { kind, metadata } = binding;
  const prefix =
    namesake.kind === 'ServiceAccount' ? `${namesake.namespace || metadata.namespace}:` : '';
  const found = `${namesake.kind} ${prefix}${namesake.name}`;
  const wanted = `${request.subjectKind} ${request.subject}`;
  return {
    cause: { is: 'accessSubjectMismatch', ...request, kind, name: metadata.name, wanted, found },
    command: describeCommand(binding),
    chain: [linkTo(binding)],
  };
}

/** Finds the rules for the requested resource in which only one field does not match. */
function ruleMismatches(
  { binding, role }: Candidate,
  request: RefusedRequest,
  attempted: AccessAttributes,
): Diagnosis[] {
  if (role === undefined || attempted.path !== undefined) return [];
  const { verb, group, name, resource } = attempted;
  const needed: Record<string, string> = {
    verbs: verb,
    apiGroups: group || '""',
    resources: request.resource,
    resourceNames: name,
  };
  return (role.rules ?? []).flatMap((rule): Diagnosis[] => {
    const [miss, ...more] = fieldsOf(rule, attempted).filter(({ matches }) => !matches);
    if (miss === undefined || more.length > 0 || miss.name === 'nonResourceURLs') return [];
    const { name: field, values } = miss;
    if (field === 'resources' && !values.some((one) => mayMean(one, resource))) return [];
    const mismatch = {
      field,
      wanted: needed[field] ?? '',
      found: listOf(values.map((value) => value || '""')),
    };
    return [
      {
        cause: {
          is: 'accessRuleMismatch',
          ...request,
          ...mismatch,
          kind: role.kind,
          name: role.metadata.name,
        },
        command: describeCommand(role),
        chain: [linkTo(binding), linkTo(role)],
      },
    ];
  });
}

function boundElsewhere(
  { binding, hasSubject, hasRule }: Candidate,
  request: RefusedRequest,
): Diagnosis | undefined {
  if (!hasSubject || !hasRule) return undefined;
  const { name, namespace: found = '' } = binding.metadata;
  return {
    cause: { is: 'accessBoundElsewhere', ...request, name, found },
    command: 'kubectl get rolebindings -A',
    chain: [linkTo(binding)],
  };
}
