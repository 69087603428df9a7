/**
 * Prevents users from granting permissions that they lack, unless they may `escalate` or `bind` the
 * role. Follows pkg/registry/rbac/{role,rolebinding}/policybased and pkg/registry/rbac/validation.
 */
import { isDeepEqual } from '../../api/equal.ts';
import { goQuote } from '../../lib/go/text.ts';
import { forbiddenAction, notFound, StatusError } from '../../api/status.ts';
import type { ClusterRole, PolicyRule, RoleBinding } from '../../api/types.gen.ts';
import type { AdmissionAttributes } from './admission/plugin.ts';
import { type AccessAttributes, accessAttributesOf, isAllowed } from './authorization.ts';
import { isAllowedByRule, roleOf, rulesOf } from './rbac.ts';

/** Throws Forbidden if a role or binding grants more than the requesting user has. */
export function checkEscalation(attributes: AdmissionAttributes): void {
  const { context } = attributes;
  // Administrators may do anything with any role, so there is nothing to compare.
  if (!isAllowed(context, { ...accessAttributesOf(context), verb: '*', resource: '*', name: '' }))
    checkGranted(attributes);
}

function checkGranted({
  context,
  resource: { kind },
  object,
  previous,
}: AdmissionAttributes): void {
  if (object === undefined) return;
  const {
    user,
    server: { registry },
    route: { namespace },
  } = context;
  const { group, plural } = kind;
  const may = (verb: string, resource: string, name: string) =>
    isAllowed(context, {
      verb,
      group,
      resource,
      subresource: '',
      namespace,
      name,
      path: undefined,
    });
  const binding = 'roleRef' in object ? (object as RoleBinding) : undefined;
  const { kind: roleKind, name } = binding?.roleRef ?? {
    kind: kind.kind,
    name: context.route.name,
  };
  if (may(binding ? 'bind' : 'escalate', `${roleKind.toLowerCase()}s`, name)) return;
  // The garbage collector may change the owners and finalizers of roles that it could not grant.
  if (previous && isDeepEqual({ ...object, metadata: {} }, { ...previous, metadata: {} })) return;
  const role = binding ? roleOf(registry, binding, namespace) : (object as ClusterRole);
  if (role === undefined) throw new StatusError(notFound(kind, name));
  const refuse = (why: string) =>
    new StatusError(forbiddenAction({ group, plural }, object.metadata.name, why));
  const held = rulesOf(registry, user, namespace);
  const missing = (role.rules ?? [])
    .flatMap(expandRule)
    .filter((attempted) => !held.some((rule) => isAllowedByRule(rule, attempted)));
  if (missing.length > 0) {
    throw refuse(
      `user ${goQuote(user.name)} (groups=${quoted(user.groups)}) is attempting to grant RBAC permissions not currently held:\n${rulesText(missing)}`,
    );
  }
  if (!binding && 'aggregationRule' in role)
    throw refuse('must have cluster-admin privileges to use the aggregationRule');
}

/** Expands a rule into the individual actions that it allows. */
function expandRule({
  verbs,
  apiGroups = [],
  resources = [],
  resourceNames = [''],
  nonResourceURLs = [],
}: PolicyRule): AccessAttributes[] {
  const nothing = {
    group: '',
    resource: '',
    subresource: '',
    namespace: '',
    name: '',
    path: undefined,
  };
  const objects = apiGroups.flatMap((group) =>
    resources.flatMap((whole) => {
      const [resource = '', subresource = ''] = whole.split('/');
      return resourceNames.map((name) => ({ ...nothing, group, resource, subresource, name }));
    }),
  );
  const paths = nonResourceURLs.map((path) => ({ ...nothing, path }));
  return [...objects, ...paths].flatMap((target) => verbs.map((verb) => ({ ...target, verb })));
}

/** Formats actions as one line for each target, with its verbs. */
function rulesText(attempts: readonly AccessAttributes[]): string {
  const verbs = new Map<string, string[]>();
  for (const { verb, group, resource, subresource, name, path } of attempts) {
    const whole = subresource === '' ? resource : `${resource}/${subresource}`;
    const names = name === '' ? '' : `, ResourceNames:${quoted([name])}`;
    const target =
      path === undefined
        ? `APIGroups:${quoted([group])}, Resources:${quoted([whole])}${names}`
        : `NonResourceURLs:${quoted([path])}`;
    verbs.set(target, [...(verbs.get(target) ?? []), verb]);
  }
  return [...verbs]
    .map(([target, all]) => `{${target}, Verbs:${quoted(all)}}`)
    .sort()
    .join('\n');
}

/** Formats a list like Go's `%q`. */
const quoted = (words: readonly string[]): string => `[${words.map(goQuote).join(' ')}]`;
