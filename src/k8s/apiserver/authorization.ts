/** Authorizes requests. Follows apiserver pkg/authorization and plugin/pkg/auth/authorizer. */
import { StatusError, deniedRequestText, forbiddenAction } from '../../api/status.ts';
import type { RoleBinding } from '../../api/types.gen.ts';
import type { ApiRequest } from '../client/wire.ts';
import type { RequestContext } from './request-context.ts';
import { type AuthorizerDecision, authorizeNode } from './node-authorizer.ts';
import { firstValue } from './paths.ts';
import { allowingBinding, isAllowedByRbac, missingRoles } from './rbac.ts';
import { releaseHas } from '../../lib/kubernetes/differences.ts';

/** The action to authorize: authorization.k8s.io ResourceAttributes, or a non-resource path. */
export interface AccessAttributes {
  readonly verb: string;
  readonly group: string;
  readonly resource: string;
  readonly subresource: string;
  readonly namespace: string;
  readonly name: string;
  /** The field selector of a list or watch. */
  readonly fieldSelector?: string;
  /** The path of a non-resource request. */
  readonly path: string | undefined;
}

/** The superusers' group, which bypasses all authorizers. */
const masters = 'system:masters';

export function accessAttributesOf({ route, request }: RequestContext): AccessAttributes {
  const isResource = route.plural !== '';
  return {
    verb: route.verb,
    group: route.group,
    resource: route.plural,
    subresource: route.subresource,
    // A Namespace counts as being in itself.
    namespace: route.plural === 'namespaces' && route.group === '' ? route.name : route.namespace,
    name: route.name || (isResource ? selectedName(request) : ''),
    fieldSelector: firstValue(request.query?.['fieldSelector']),
    path: isResource ? undefined : request.path,
  };
}

/**
 * Returns the name in a `metadata.name=x` selector. Such a list or watch is authorized for that
 * object.
 */
function selectedName({ query }: ApiRequest): string {
  const selector = firstValue(query?.['fieldSelector']);
  if (!selector.includes('metadata.name=')) return '';
  return /(?:^|,)metadata\.name==?([^,]+)/.exec(selector)?.[1] ?? '';
}

/**
 * Returns true if the action is allowed, or else the reason (`''` if no authorizer has an opinion).
 */
export function decideAccess(
  context: RequestContext,
  attempted: AccessAttributes,
): AuthorizerDecision {
  if (context.user.groups.includes(masters)) return true;
  const reasons: string[] = [];
  for (const mode of context.server.options.authorizationModes) {
    if (mode === 'AlwaysAllow') return true;
    const verdict = decideByMode(context, mode, attempted);
    if (verdict === true) return true;
    if (verdict !== '') reasons.push(verdict);
  }
  return reasons.join('\n');
}

function decideByMode(
  { server: { registry }, user }: RequestContext,
  mode: string,
  attempted: AccessAttributes,
): AuthorizerDecision {
  if (mode === 'Node') return authorizeNode(registry, user, attempted);
  if (mode === 'AlwaysDeny') return 'Everything is forbidden.';
  if (mode !== 'RBAC') return '';
  return (
    isAllowedByRbac(registry, user, attempted) || missingRoles(registry, user, attempted.namespace)
  );
}

/**
 * Returns the binding that allows an action, unless another authorizer comes first. A reported
 * request keeps it.
 */
export function findAllowingBinding(
  { user, server, progress }: RequestContext,
  attempted: AccessAttributes,
): RoleBinding | undefined {
  let binding: RoleBinding | undefined;
  for (const mode of user.groups.includes(masters) ? [] : server.options.authorizationModes) {
    if (mode === 'AlwaysAllow') break;
    if (mode === 'Node' && authorizeNode(server.registry, user, attempted) === true) break;
    if (mode === 'RBAC') binding ??= allowingBinding(server.registry, user, attempted);
  }
  if (progress) progress.allowedBy = binding?.metadata.uid;
  return binding;
}

export const isAllowed = (context: RequestContext, attempted: AccessAttributes): boolean =>
  decideAccess(context, attempted) === true;

/** Throws Forbidden with upstream's message unless the request is allowed. */
export function authorize(context: RequestContext): void {
  const attempted = accessAttributesOf(context);
  requireAccess(context, attempted);
  if (context.progress) findAllowingBinding(context, attempted);
  const isStream = attempted.verb === 'get' && streams.has(attempted.subresource);
  if (isStream && releaseHas(context.server.release, 'streamsNeedCreate'))
    requireAccess(context, { ...attempted, verb: 'create' });
}

const streams = new Set(['attach', 'exec', 'portforward']);

function requireAccess(context: RequestContext, attempted: AccessAttributes): void {
  const verdict = decideAccess(context, attempted);
  if (verdict === true) return;
  const { group, resource, name, namespace, path, verb, subresource } = attempted;
  const text = deniedRequestText({
    user: context.user.name,
    verb,
    resource,
    subresource,
    group,
    namespace,
    ...(path === undefined ? {} : { path }),
  });
  const named = { group, plural: path === undefined ? resource : '' };
  throw new StatusError(
    forbiddenAction(named, name, verdict === '' ? text : `${text}: ${verdict}`),
  );
}
