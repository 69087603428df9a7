/** A single RBAC permission: its notation in goals, and whether it can apply to any request. */
import { kinds } from '../../../../api/kinds/index.ts';
import type { ApiObject } from '../../../../api/object.ts';
import { isAllowedByRule } from '../../../../k8s/apiserver/rbac.ts';
import { ParseError } from '../../../../lib/parse-error.ts';
import type { ClusterState } from '../../../../trace/cluster-state.ts';

/** As in a rule, the verb, the group and the resource may be `*`. */
export interface Permission {
  readonly verb: string;
  readonly group: string;
  readonly resource: string;
  readonly subresource: string;
  /** Empty for all objects. */
  readonly name: string;
  /** Empty for the whole cluster. */
  readonly namespace: string;
  /** A non-resource URL. */
  readonly path: string | undefined;
}

export const noResource = { group: '', resource: '', subresource: '', name: '' } as const;

interface ResourceType {
  readonly group: string;
  /** Undefined for all resources of the group. */
  readonly plural?: string;
  readonly namespaced: boolean;
  /** Undefined if they are not known. */
  readonly subresources?: readonly string[];
}

const collectionVerbs = ['list', 'watch', 'deletecollection'];
const objectVerbs = ['get', 'create', 'update', 'patch', 'delete'];
const specialVerbs = ['bind', 'escalate', 'impersonate', 'approve', 'sign', 'attest', 'proxy'];
const resourceVerbs = new Set(['*', ...collectionVerbs, ...objectVerbs, ...specialVerbs]);
const urlVerbs = new Set(['*', 'get', 'head', 'post', 'put', 'patch', 'delete', 'options']);

const builtInTypes: readonly ResourceType[] = [
  // The kubelet authorizes subresources of its own, such as `nodes/metrics`.
  { group: '', plural: 'nodes', namespaced: false },
  ...kinds,
  // These exist only for authorization.
  { group: '', plural: 'users', namespaced: false },
  { group: '', plural: 'groups', namespaced: false },
  { group: 'authentication.k8s.io', plural: 'uids', namespaced: false },
  { group: 'authentication.k8s.io', plural: 'userextras', namespaced: false },
  { group: 'certificates.k8s.io', plural: 'signers', namespaced: false },
];

/** A CustomResourceDefinition or an APIService. */
interface Extension extends ApiObject {
  readonly spec: {
    readonly group: string;
    readonly scope?: string;
    readonly names?: { readonly plural: string };
    readonly service?: object;
  };
}

export const extensionKinds = ['CustomResourceDefinition', 'APIService'] as const;

/** Returns the built-in, custom and aggregated resources of a cluster. */
export const resourceTypesOf = (cluster: ClusterState): ResourceType[] => [
  ...builtInTypes,
  ...extensionKinds
    .flatMap((kind) => [...cluster.of<Extension>(kind).values()])
    .filter(({ spec }) => spec.names ?? spec.service)
    .map(({ spec: { group, names, scope } }) => ({
      group,
      ...(names && { plural: names.plural }),
      namespaced: scope !== 'Cluster',
    })),
];

/** Returns whether a permission allows any request. */
export function isEffective(permission: Permission, types: readonly ResourceType[]): boolean {
  const { verb, group, resource, subresource, namespace, path } = permission;
  if (path !== undefined) return namespace === '' && urlVerbs.has(verb);
  if (!resourceVerbs.has(verb) || (subresource && collectionVerbs.includes(verb))) return false;
  // A RoleBinding can grant its own Namespace, and the right to bind a ClusterRole there.
  const fitsAnyScope =
    namespace === '' ||
    resource === 'namespaces' ||
    (resource === 'clusterroles' && ['bind', '*'].includes(verb));
  return types.some(
    (type) =>
      (group === '*' || group === type.group) &&
      (resource === '*' || resource === (type.plural ?? resource)) &&
      (subresource === '' || (type.subresources?.includes(subresource) ?? true)) &&
      (type.namespaced || fitsAnyScope),
  );
}

/** Returns whether `held` allows everything that `asked` does. */
export function covers(held: Permission, asked: Permission): boolean {
  const { verb, group, resource, subresource, name, namespace, path } = held;
  if (namespace !== '' && namespace !== asked.namespace) return false;
  if (path !== undefined) return isAllowedByRule({ verbs: [verb], nonResourceURLs: [path] }, asked);
  const resources = [subresource ? `${resource}/${subresource}` : resource];
  const resourceNames = name ? [name] : [];
  return isAllowedByRule({ verbs: [verb], apiGroups: [group], resources, resourceNames }, asked);
}

/** Returns what two permissions both allow, if anything. */
export function intersect(a: Permission, b: Permission): Permission | undefined {
  const narrower = (key: 'verb' | 'group' | 'resource'): string => (a[key] === '*' ? b : a)[key];
  const both: Permission = {
    verb: narrower('verb'),
    group: narrower('group'),
    resource: narrower('resource'),
    subresource: a.subresource || b.subresource,
    name: a.name || b.name,
    namespace: a.namespace || b.namespace,
    path: a.path,
  };
  return [both, { ...both, path: b.path }].find((one) => covers(a, one) && covers(b, one));
}

const defaultGroupOf = (resource: string): string =>
  resource === '*' ? '*' : (builtInTypes.find(({ plural }) => plural === resource)?.group ?? '');

/** Parses `get,list pods,pods/log in shop`. */
export function parsePermissions(text: string): Permission[] {
  const [, verbs, targets, namespace = ''] = /^(\S+) (\S+)(?: in ([a-z\d-]+))?$/.exec(text) ?? [];
  if (verbs === undefined || targets === undefined)
    throw new ParseError('write "VERBS RESOURCES in NAMESPACE", such as "get,list pods in shop"');
  return targets.split(',').flatMap((written) => {
    const target = parseTarget(written, namespace);
    const all = verbs.split(',');
    const unknown = all.find((verb) => !(target.path ? urlVerbs : resourceVerbs).has(verb));
    if (unknown !== undefined) throw new ParseError(`unknown verb "${unknown}"`);
    const possible = all.filter((verb) => !target.subresource || !collectionVerbs.includes(verb));
    if (possible.length === 0) throw new ParseError(`"${verbs}" does not apply to a subresource`);
    return possible.map((verb) => ({ ...target, verb }));
  });
}

function parseTarget(text: string, namespace: string): Permission {
  const [, resource = '', group = defaultGroupOf(resource), subresource = '', name = ''] =
    /^([a-z\d-]+|\*)(?:\.([^/:]+))?(?:\/([^:]+))?(?::(.+))?$/.exec(text) ?? [];
  const path = text.startsWith('/') ? text : undefined;
  const target = { verb: '*', group, resource, subresource, name, namespace, path };
  const isCustom = group.includes('.') && builtInTypes.every((type) => type.group !== group);
  if (isCustom || isEffective(target, builtInTypes)) return target;
  throw new ParseError(
    isEffective({ ...target, namespace: '' }, builtInTypes)
      ? `"${text}" has no namespace`
      : `unknown resource "${text}": write its plural, and the group of a custom resource`,
  );
}

/** Formats permissions as one line for each resource, with its verbs. */
export function formatPermissions(permissions: readonly Permission[]): string[] {
  const verbs = new Map<string, Set<string>>();
  for (const { verb, group, resource, subresource, name, namespace, path } of permissions) {
    const target = [
      path ?? resource,
      group === defaultGroupOf(resource) ? '' : `.${group || 'core'}`,
      subresource && `/${subresource}`,
      name && `:${name}`,
      namespace && ` in ${namespace}`,
    ].join('');
    verbs.set(target, (verbs.get(target) ?? new Set<string>()).add(verb));
  }
  return [...verbs].map(([target, all]) => `${[...all].join(',')} ${target}`);
}
