/** SubjectAccessReview and its variants. Follows pkg/registry/authorization. */
import { type JsonObject, isObject } from '../../../lib/json.ts';
import { type FieldError, invalid, errorsIn } from '../../../api/field.ts';
import { StatusError, badRequest, invalidObject, methodNotAllowed } from '../../../api/status.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import type { ApiResponse } from '../../client/wire.ts';
import { type AccessAttributes, decideAccess, findAllowingBinding } from '../authorization.ts';
import { reasonOfRbac } from '../rbac.ts';
import { type RequestContext, type User, jsonResponse, emptyMetadata } from '../request-context.ts';
import { parseBody } from '../read-body.ts';
import { goValue } from '../../../api/go/syntax.ts';

interface Spec {
  readonly resourceAttributes?: {
    readonly verb?: string;
    readonly group?: string;
    readonly resource?: string;
    readonly subresource?: string;
    readonly namespace?: string;
    readonly name?: string;
    readonly fieldSelector?: {
      readonly rawSelector?: string;
      readonly requirements?: readonly {
        key?: string;
        operator?: string;
        values?: readonly string[];
      }[];
    };
  };
  readonly nonResourceAttributes?: { readonly verb?: string; readonly path?: string };
  readonly user?: string;
  readonly groups?: readonly string[];
}

export function* selfSubjectAccessReview(context: RequestContext): Coroutine<ApiResponse> {
  return review(context, 'SelfSubjectAccessReview', () => context.user);
}

export function* subjectAccessReview(context: RequestContext): Coroutine<ApiResponse> {
  const kind = context.route.plural.startsWith('local')
    ? 'LocalSubjectAccessReview'
    : 'SubjectAccessReview';
  return review(context, kind, ({ user = '', groups = [] }) => ({ name: user, groups }));
}

function review(context: RequestContext, kind: string, userOf: (spec: Spec) => User): ApiResponse {
  if (context.route.verb !== 'create') throw new StatusError(methodNotAllowed());
  const data = parseBody(context);
  if (!isObject(data)) throw new StatusError(badRequest(`not a ${kind}`));
  const spec = (data['spec'] ?? {}) as Spec;
  const errors = problemsOf(kind, spec, context.route.namespace);
  if (errors.length > 0) {
    throw new StatusError(
      invalidObject(
        { group: 'authorization.k8s.io', kind },
        '',
        errorsIn(context.server.release, errors),
      ),
    );
  }
  const asked = { ...context, user: userOf(spec) };
  const verdict = decideAccess(asked, attemptedOf(spec));
  const binding = findAllowingBinding(asked, attemptedOf(spec));
  const reason = verdict !== true ? verdict : binding ? reasonOfRbac(binding, asked.user) : '';
  return jsonResponse(context, 201, {
    kind,
    apiVersion: 'authorization.k8s.io/v1',
    metadata: emptyMetadata(context),
    spec: spec as JsonObject,
    status: { allowed: verdict === true, ...(reason === '' ? {} : { reason }) },
  });
}

/** Follows pkg/apis/authorization/validation/validation.go. */
function problemsOf(kind: string, spec: Spec, namespace: string): readonly FieldError[] {
  const { resourceAttributes: resource, nonResourceAttributes: path } = spec;
  const errors: FieldError[] = [];
  if (resource !== undefined && path !== undefined) {
    const reason = 'cannot be specified in combination with resourceAttributes';
    errors.push(invalid('spec.nonResourceAttributes', attributesText(path), reason));
  }
  if (resource === undefined && path === undefined) {
    const reason = 'exactly one of nonResourceAttributes or resourceAttributes must be specified';
    errors.push(invalid('spec.resourceAttributes', null, reason));
  }
  const isSelf = kind === 'SelfSubjectAccessReview';
  if (!isSelf && !spec.user && (spec.groups ?? []).length === 0) {
    errors.push(invalid('spec.user', '', 'at least one of user or group must be specified'));
  }
  if (kind !== 'LocalSubjectAccessReview') return errors;
  if (resource !== undefined && (resource.namespace ?? '') !== namespace) {
    const reason = 'must match metadata.namespace';
    errors.push(invalid('spec.resourceAttributes.namespace', resource.namespace ?? '', reason));
  }
  if (path !== undefined) {
    const reason = 'disallowed on this kind of request';
    errors.push(invalid('spec.nonResourceAttributes', attributesText(path), reason));
  }
  return errors;
}

const attributesText = ({ path = '', verb = '' }: { path?: string; verb?: string }) =>
  goValue('authorization.NonResourceAttributes', { path, verb });

function attemptedOf({ resourceAttributes, nonResourceAttributes }: Spec): AccessAttributes {
  const {
    verb = '',
    group = '',
    resource = '',
    subresource = '',
    namespace = '',
    name = '',
  } = resourceAttributes ?? {};
  if (nonResourceAttributes === undefined) {
    const { rawSelector, requirements = [] } = resourceAttributes?.fieldSelector ?? {};
    const terms = requirements.map(({ key, operator, values }) =>
      operator === 'In' && values?.length === 1 ? `${key}=${values[0]}` : '',
    );
    const fieldSelector = rawSelector ?? terms.join(',');
    return { verb, group, resource, subresource, namespace, name, fieldSelector, path: undefined };
  }
  return {
    verb: nonResourceAttributes.verb ?? '',
    group: '',
    resource: '',
    subresource: '',
    namespace: '',
    name: '',
    path: nonResourceAttributes.path ?? '',
  };
}
