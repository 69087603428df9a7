/**
 * SelfSubjectRulesReview: lists the user's rules from every authorizer that can list them. Follows
 * pkg/registry/authorization/selfsubjectrulesreview/rest.go and the authorizers' RulesFor.
 */
import { type Json, type JsonObject, isObject } from '../../../lib/json.ts';
import { StatusError, badRequest, methodNotAllowed } from '../../../api/status.ts';
import type { PolicyRule } from '../../../api/types.gen.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import type { ApiResponse } from '../../client/wire.ts';
import { type RequestContext, jsonResponse, emptyMetadata } from '../request-context.ts';
import { rulesOf } from '../rbac.ts';
import { parseBody } from '../read-body.ts';

const allResources: PolicyRule = { verbs: ['*'], apiGroups: ['*'], resources: ['*'] };
const allUrls: PolicyRule = { verbs: ['*'], nonResourceURLs: ['*'] };

// oxlint-disable-next-line require-yield -- a handler is a coroutine, whether or not it has to wait
export function* selfSubjectRulesReview(context: RequestContext): Coroutine<ApiResponse> {
  if (context.route.verb !== 'create') throw new StatusError(methodNotAllowed());
  const data = parseBody(context);
  if (!isObject(data)) throw new StatusError(badRequest('not a SelfSubjectRulesReview'));
  const spec = (data['spec'] ?? {}) as JsonObject;
  const namespace = String(spec['namespace'] ?? '');
  if (namespace === '') throw new StatusError(badRequest('no namespace on request'));
  const rules = context.server.options.authorizationModes.flatMap((mode) =>
    rulesIn(context, mode, namespace),
  );
  // The Node authorizer also allows what a node's Pods need, which no rule lists.
  const isNode = context.user.groups.includes('system:nodes');
  const isIncomplete = isNode && context.server.options.authorizationModes.includes('Node');
  return jsonResponse(context, 201, {
    kind: 'SelfSubjectRulesReview',
    apiVersion: 'authorization.k8s.io/v1',
    metadata: emptyMetadata(context),
    spec: {},
    status: {
      resourceRules: rules.filter(hasResources).map(resourceRule),
      nonResourceRules: rules.filter(hasPaths).map(pathRule),
      incomplete: isIncomplete,
      ...(isIncomplete
        ? { evaluationError: 'node authorizer does not support user rule resolution' }
        : {}),
    },
  });
}

function rulesIn(context: RequestContext, mode: string, namespace: string): readonly PolicyRule[] {
  if (mode === 'RBAC') return rulesOf(context.server.registry, context.user, namespace);
  return mode === 'AlwaysAllow' ? [allResources, allUrls] : [];
}

const hasResources = ({ resources = [] }: PolicyRule): boolean => resources.length > 0;
const hasPaths = ({ nonResourceURLs = [] }: PolicyRule): boolean => nonResourceURLs.length > 0;

const resourceRule = ({ verbs, apiGroups = [], resources = [], resourceNames = [] }: PolicyRule) =>
  ({
    verbs,
    ...(apiGroups.length === 0 ? {} : { apiGroups }),
    resources,
    ...(resourceNames.length === 0 ? {} : { resourceNames }),
  }) as Json;

const pathRule = ({ verbs, nonResourceURLs = [] }: PolicyRule) =>
  ({ verbs, nonResourceURLs }) as Json;
