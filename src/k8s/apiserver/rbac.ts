/**
 * Role-based access control: a request is allowed if any rule of any role bound to the user allows
 * it. Follows plugin/pkg/auth/authorizer/rbac/rbac.go and pkg/registry/rbac/validation.
 */
import { aggregateText } from '../../api/field.ts';
import { goQuote } from '../../lib/go/text.ts';
import type { PolicyRule, Role, RoleBinding } from '../../api/types.gen.ts';
import type { AccessAttributes } from './authorization.ts';
import type { User } from './request-context.ts';
import type { ResourceRegistry, Resource } from './resource.ts';

const group = 'rbac.authorization.k8s.io';

export function isAllowedByRbac(
  registry: ResourceRegistry,
  user: User,
  attempted: AccessAttributes,
): boolean {
  const granted = grantedTo(registry, user, attempted.namespace);
  if (granted.last !== undefined && isSameAction(granted.last, attempted)) return true;
  if (!granted.rules.some((rule) => isAllowedByRule(rule, attempted))) return false;
  granted.last = attempted;
  return true;
}

/** Whether two actions in one namespace are the same to every rule. */
const isSameAction = (a: AccessAttributes, b: AccessAttributes): boolean =>
  a.name === b.name &&
  a.verb === b.verb &&
  a.resource === b.resource &&
  a.subresource === b.subresource &&
  a.group === b.group &&
  a.path === b.path;

/** Returns the first binding that allows an action. Those of the whole cluster come first. */
export function allowingBinding(
  registry: ResourceRegistry,
  user: User,
  attempted: AccessAttributes,
): RoleBinding | undefined {
  for (const namespace of attempted.namespace === '' ? [''] : ['', attempted.namespace]) {
    const plural = namespace === '' ? 'clusterrolebindings' : 'rolebindings';
    const found = bindingsIn(registry.named(`${plural}.${group}`), namespace).find(
      (binding) =>
        isBound(binding, user, namespace) &&
        rulesOfRole(registry, binding, namespace).some((rule) => isAllowedByRule(rule, attempted)),
    );
    if (found !== undefined) return found;
  }
  return undefined;
}

/** Returns upstream's text that names the binding that allows a user's action. */
export function reasonOfRbac(binding: RoleBinding, user: User): string {
  const { name, namespace = '' } = binding.metadata;
  const { roleRef } = binding;
  const subject = subjectsOf(binding).find((one) => isSubject(one, user, namespace)) as Subject;
  const [kind, whole] =
    namespace === '' ? ['ClusterRoleBinding', name] : ['RoleBinding', `${name}/${namespace}`];
  const whom =
    subject.kind === 'ServiceAccount'
      ? `${subject.name}/${subject.namespace || namespace}`
      : subject.name;
  return (
    `RBAC: allowed by ${kind} ${goQuote(whole)} of ${roleRef.kind} ` +
    `${goQuote(roleRef.name)} to ${subject.kind} ${goQuote(whom)}`
  );
}

/** A user's rules in one namespace. */
interface GrantedRules {
  readonly rules: readonly PolicyRule[];
  /** The latest action that they allowed. A leader repeats the same one every two seconds. */
  last: AccessAttributes | undefined;
}

/** Cached rules by user and namespace. They are valid until a role or binding changes. */
interface RuleCache {
  readonly stamp: number;
  readonly rules: WeakMap<User, Map<string, GrantedRules>>;
}
const ruleCaches = new WeakMap<ResourceRegistry, RuleCache>();

const kinds = ['clusterroles', 'clusterrolebindings', 'roles', 'rolebindings'].map(
  (plural) => `${plural}.${group}`,
);

/** Returns a user's cluster-wide rules, and those in one namespace. */
export const rulesOf = (
  registry: ResourceRegistry,
  user: User,
  namespace: string,
): readonly PolicyRule[] => grantedTo(registry, user, namespace).rules;

function grantedTo(registry: ResourceRegistry, user: User, namespace: string): GrantedRules {
  let stamp = 0;
  for (const kind of kinds) stamp += registry.named(kind)?.cache.changes ?? 0;
  let ruleCache = ruleCaches.get(registry);
  if (ruleCache === undefined || ruleCache.stamp !== stamp) {
    ruleCache = { stamp, rules: new WeakMap() };
    ruleCaches.set(registry, ruleCache);
  }
  let ofUser = ruleCache.rules.get(user);
  if (ofUser === undefined) {
    ofUser = new Map();
    ruleCache.rules.set(user, ofUser);
  }
  const cached = ofUser.get(namespace);
  if (cached !== undefined) return cached;
  const granted = { rules: [...collectRules(registry, user, namespace)].flat(), last: undefined };
  ofUser.set(namespace, granted);
  return granted;
}

function* collectRules(
  registry: ResourceRegistry,
  user: User,
  namespace: string,
): Generator<readonly PolicyRule[]> {
  const clusterBindings = registry.named(`clusterrolebindings.${group}`);
  for (const binding of bindingsIn(clusterBindings, '')) {
    if (isBound(binding, user, '')) yield rulesOfRole(registry, binding, '');
  }
  if (namespace === '') return;
  for (const binding of bindingsIn(registry.named(`rolebindings.${group}`), namespace)) {
    if (isBound(binding, user, namespace)) yield rulesOfRole(registry, binding, namespace);
  }
}

function bindingsIn(resource: Resource | undefined, namespace: string): readonly RoleBinding[] {
  if (resource === undefined) return [];
  const scope = resource.scope(namespace);
  // `0` is the character after `/`, so this ends the range of keys with the prefix.
  const end = `${scope.slice(0, -1)}0`;
  return resource.cache.range(scope, end).map(({ object }) => object as unknown as RoleBinding);
}

export interface Subject {
  readonly kind: string;
  readonly name: string;
  readonly namespace?: string;
}

export const subjectsOf = ({ subjects = [] }: RoleBinding) =>
  subjects as unknown as readonly Subject[];

export const isBound = (binding: RoleBinding, user: User, namespace: string): boolean =>
  subjectsOf(binding).some((subject) => isSubject(subject, user, namespace));

export function isSubject(
  { kind, name, namespace: own }: Subject,
  user: User,
  namespace: string,
): boolean {
  if (kind === 'User') return user.name === name;
  if (kind === 'Group') return user.groups.includes(name);
  return user.name === `system:serviceaccount:${own || namespace}:${name}`;
}

/** Returns an error that lists the user's bindings whose role does not exist, a common mistake. */
export function missingRoles(registry: ResourceRegistry, user: User, namespace: string): string {
  const all = [
    ...bindingsIn(registry.named(`clusterrolebindings.${group}`), ''),
    ...(namespace === '' ? [] : bindingsIn(registry.named(`rolebindings.${group}`), namespace)),
  ];
  const missing = all
    .filter((one) => isBound(one, user, namespace) && !roleOf(registry, one, namespace))
    .map(
      ({ roleRef }) => `${roleRef.kind.toLowerCase()}.${group} ${goQuote(roleRef.name)} not found`,
    );
  return missing.length === 0 ? '' : `RBAC: ${aggregateText(missing)}`;
}

const rulesOfRole = (registry: ResourceRegistry, binding: RoleBinding, namespace: string) =>
  roleOf(registry, binding, namespace)?.rules ?? [];

/** Returns the Role or ClusterRole that a binding refers to. */
export function roleOf(
  registry: ResourceRegistry,
  { roleRef }: RoleBinding,
  namespace: string,
): Role | undefined {
  const isCluster = roleRef.kind === 'ClusterRole';
  const resource = registry.named(`${isCluster ? 'clusterroles' : 'roles'}.${group}`);
  const entry = resource?.cache.get(resource.key(isCluster ? '' : namespace, roleRef.name));
  return entry?.object as Role | undefined;
}

const covers = (entries: readonly string[] | undefined, wanted: string): boolean =>
  entries?.some((entry) => entry === wanted || entry === '*') ?? false;

/** Whether each of a rule's lists that concerns the action has an entry that covers it. */
export function isAllowedByRule(rule: PolicyRule, attempted: AccessAttributes): boolean {
  const { verb, path, name, resource, subresource } = attempted;
  if (!covers(rule.verbs, verb)) return false;
  if (path !== undefined)
    return (
      rule.nonResourceURLs?.some((url) =>
        url.endsWith('*') ? path.startsWith(url.slice(0, -1)) : url === path,
      ) ?? false
    );
  const { apiGroups, resources, resourceNames } = rule;
  return (
    covers(apiGroups, attempted.group) &&
    (!resourceNames?.length || resourceNames.includes(name)) &&
    (subresource === ''
      ? covers(resources, resource)
      : covers(resources, `${resource}/${subresource}`) || covers(resources, `*/${subresource}`))
  );
}
