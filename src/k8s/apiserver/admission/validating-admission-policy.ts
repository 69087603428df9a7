/**
 * ValidatingAdmissionPolicy: validates requests with CEL expressions, where a binding applies the
 * policy. Follows apiserver pkg/admission/plugin/policy/{validating,generic,matching}. Left out:
 * the authorizer variable, `auditAnnotations`, equivalent versions of a kind, cost limits.
 */
import { type CelResult, type CelProgram, CelScope, toCel } from '../../../api/cel/index.ts';
import type { ApiObject } from '../../../api/object.ts';
import type { Json } from '../../../lib/json.ts';
import { matches, toSelector } from '../../../api/selectors.ts';
import { StatusError, forbiddenAction } from '../../../api/status.ts';
import type {
  MatchResources,
  ValidatingAdmissionPolicy,
  ValidatingAdmissionPolicyBinding,
  ValidatingWebhook,
  Validation,
} from '../../../api/types.gen.ts';
import type { AdmissionAttributes, AdmissionPlugin } from './plugin.ts';
import { type AdmissionRequest, toAdmissionRequest } from './request.ts';
import { matchesWebhook } from './webhooks/matching.ts';

const group = 'admissionregistration.k8s.io';
const failureAnnotation = 'validation.policy.admission.k8s.io/validation_failure';

/**
 * Policies never apply to these resources, so that users cannot lock themselves out
 * (policy/generic/plugin.go).
 */
const exempt = new Set(
  (
    `validatingadmissionpolicies.${group} validatingadmissionpolicybindings.${group} ` +
    `mutatingadmissionpolicies.${group} mutatingadmissionpolicybindings.${group} ` +
    'tokenreviews.authentication.k8s.io selfsubjectreviews.authentication.k8s.io ' +
    'subjectaccessreviews.authorization.k8s.io selfsubjectaccessreviews.authorization.k8s.io ' +
    'localsubjectaccessreviews.authorization.k8s.io selfsubjectrulesreviews.authorization.k8s.io'
  ).split(' '),
);

export const validatingAdmissionPolicy: AdmissionPlugin = {
  name: 'ValidatingAdmissionPolicy',
  isDynamic: true,
  handles: ({ context, resource }) => {
    const { registry } = context.server;
    const bindings = registry.named(
      'validatingadmissionpolicybindings.admissionregistration.k8s.io',
    );
    if (bindings === undefined || bindings.cache.size === 0) return false;
    return !exempt.has(`${resource.plural}.${resource.group}`);
  },
  // oxlint-disable-next-line require-yield -- a plugin is a coroutine, whether or not it has to wait
  *validate(attributes) {
    const object = attributes.object ?? objectOf(attributes);
    if (object === undefined) return;
    const { context } = attributes;
    const audited: AuditedFailure[] = [];
    const request = toAdmissionRequest(attributes);
    const denial = evaluatePolicies(request, object, context.warnings, audited);
    if (audited.length > 0)
      context.auditAnnotations = { [failureAnnotation]: JSON.stringify(audited) };
    if (denial !== undefined) throw new StatusError(statusOf(attributes, denial));
  },
};

/**
 * Whether all of a webhook's match conditions hold. Returns an error message if one fails to
 * evaluate and none is false.
 */
export function meetsConditions(
  { matchConditions = [] }: Pick<ValidatingWebhook, 'matchConditions'>,
  attributes: AdmissionAttributes,
  object: ApiObject,
): boolean | string {
  const evaluation = new PolicyEvaluation(
    toAdmissionRequest(attributes),
    {} as ValidatingAdmissionPolicy,
    object,
    undefined,
  );
  const outcomes = matchConditions.map(({ expression }) => evaluation.evaluate(expression));
  if (outcomes.some(({ value, problem }) => problem === undefined && value !== true)) return false;
  return outcomes.find(({ problem }) => problem !== undefined)?.problem ?? true;
}

interface Denial {
  readonly message: string;
  readonly reason: string;
}

interface Failure {
  readonly message: string;
  readonly reason?: string | undefined;
  /** The position in the policy's `validations`. */
  readonly expressionIndex?: number;
}

/** A failure as the audit log records it, if the binding has the action Audit. */
interface AuditedFailure {
  readonly message: string;
  readonly policy: string;
  readonly binding: string;
  readonly expressionIndex: number;
  readonly validationActions: readonly string[];
}

/** Evaluates all policies and returns the first denial. Appends to `warnings` and `audited`. */
export function evaluatePolicies(
  request: AdmissionRequest,
  object: ApiObject,
  warnings: string[],
  audited: AuditedFailure[] = [],
): Denial | undefined {
  let denial: Denial | undefined;
  for (const policy of allOf<ValidatingAdmissionPolicy>(request, 'ValidatingAdmissionPolicy')) {
    if (!isMatched(policy.spec?.matchConstraints, request, object)) continue;
    for (const binding of bindingsOf(request, policy)) {
      const isBound = isMatched(binding.spec?.matchResources, request, object, true);
      if (!isBound) continue;
      const { metadata } = policy;
      const place = `'${metadata.name}' with binding '${binding.metadata.name}'`;
      const { failures, isBroken } = failuresOf(request, policy, binding, object);
      const actions = isBroken ? ['Deny'] : (binding.spec?.validationActions ?? []);
      for (const { message, reason = 'Invalid', expressionIndex = 0 } of failures) {
        if (actions.includes('Audit')) {
          const names = { policy: metadata.name, binding: binding.metadata.name };
          audited.push({ message, ...names, expressionIndex, validationActions: actions });
        }
        if (actions.includes('Warn')) {
          warnings.push(`Validation failed for ValidatingAdmissionPolicy ${place}: ${message}`);
        }
        if (!actions.includes('Deny')) continue;
        denial ??= {
          message: `ValidatingAdmissionPolicy ${place} denied request: ${message}`,
          reason,
        };
      }
    }
  }
  return denial;
}

/** Returns the existing object, which is what a deletion is validated against. */
const objectOf = ({
  resource,
  context: { route },
  previous,
}: AdmissionAttributes): ApiObject | undefined =>
  previous ?? resource.cache.get(resource.key(route.namespace, route.name))?.object;

const allOf = <T>({ stored }: AdmissionRequest, kind: string): readonly T[] =>
  (stored(`${group}/v1`, kind)?.list('') ?? []) as unknown as readonly T[];

const bindingsOf = (
  request: AdmissionRequest,
  { metadata }: ValidatingAdmissionPolicy,
): readonly ValidatingAdmissionPolicyBinding[] =>
  allOf<ValidatingAdmissionPolicyBinding>(request, 'ValidatingAdmissionPolicyBinding').filter(
    ({ spec }) => spec?.policyName === metadata.name,
  );

/** @param isOpen whether missing rules match everything, as they do in a binding. */
function isMatched(
  match: MatchResources | undefined,
  request: AdmissionRequest,
  object: ApiObject,
  isOpen = false,
): boolean {
  if (match === undefined) return isOpen;
  const { resourceRules, excludeResourceRules = [], objectSelector, namespaceSelector } = match;
  const everything = {
    apiGroups: ['*'],
    apiVersions: ['*'],
    operations: ['*'],
    resources: ['*/*', '*'],
  };
  const given = resourceRules ?? (isOpen ? [everything] : []);
  const matchesRules = (rules: NonNullable<MatchResources['resourceRules']>): boolean => {
    const { name } = request.route;
    const named = rules.filter(
      ({ resourceNames = [] }) =>
        resourceNames.length === 0 || resourceNames.includes(object.metadata.name || name),
    );
    const hook = {
      rules: named,
      objectSelector: objectSelector ?? {},
      namespaceSelector: namespaceSelector ?? {},
    };
    return named.length > 0 && matchesWebhook(hook as never, request, object);
  };
  return matchesRules(given) && !matchesRules(excludeResourceRules);
}

/**
 * The failures of one binding. `isBroken` means that it is misconfigured and its failurePolicy
 * denies.
 */
interface BindingResult {
  readonly failures: readonly Failure[];
  readonly isBroken: boolean;
}

const noFailures: BindingResult = { failures: [], isBroken: false };

function failuresOf(
  request: AdmissionRequest,
  policy: ValidatingAdmissionPolicy,
  binding: ValidatingAdmissionPolicyBinding,
  object: ApiObject,
): BindingResult {
  const isIgnoring = policy.spec?.failurePolicy === 'Ignore';
  const params = paramsOf(request, policy, binding);
  if (typeof params === 'string') {
    if (isIgnoring) return noFailures;
    return { failures: [{ message: `failed to configure binding: ${params}` }], isBroken: true };
  }
  const failures = params.flatMap((param) => {
    const evaluation = new PolicyEvaluation(request, policy, object, param);
    return evaluation.failures();
  });
  return { failures, isBroken: false };
}

/** Returns a binding's parameter objects, or an error message. */
function paramsOf(
  { route, stored }: AdmissionRequest,
  { spec }: ValidatingAdmissionPolicy,
  binding: ValidatingAdmissionPolicyBinding,
): readonly (ApiObject | undefined)[] | string {
  const kind = spec?.paramKind;
  const ref = binding.spec?.paramRef;
  if (kind === undefined || ref === undefined) return [undefined];
  const resource = stored(kind.apiVersion, kind.kind);
  if (resource === undefined) {
    return `paramKind kind \`${kind.apiVersion}, Kind=${kind.kind}\` not known`;
  }
  const namespace = ref.namespace ?? route.namespace;
  if (resource.isNamespaced && namespace === '') {
    return 'cannot use namespaced paramRef in policy binding that matches cluster-scoped resources';
  }
  const found = resource
    .list(resource.isNamespaced ? namespace : '')
    .filter(({ metadata }) =>
      ref.name === undefined
        ? matches(toSelector(ref.selector ?? {}), metadata.labels)
        : metadata.name === ref.name,
    );
  if (found.length > 0 || ref.parameterNotFoundAction !== 'Deny') return found;
  return 'no params found for policy binding with `Deny` parameterNotFoundAction';
}

const scope = new CelScope(() => ({
  object: 'dyn',
  oldObject: 'dyn',
  request: 'dyn',
  params: 'dyn',
  namespaceObject: 'dyn',
  variables: 'dyn',
}));

const programs = new Map<string, CelProgram | string>();
const programsMax = 1_000;

/** Compiles an expression, with a cache. Returns an error message if it is invalid. */
function compiled(expression: string): CelProgram | string {
  const kept = programs.get(expression);
  if (kept !== undefined) return kept;
  if (programs.size >= programsMax) programs.clear();
  const { program, problem } = scope.compile(expression);
  const result = program ?? `compilation error: compilation failed: ${problem}`;
  programs.set(expression, result);
  return result;
}

/** The evaluation of one policy for one request. */
class PolicyEvaluation {
  private readonly policy: ValidatingAdmissionPolicy;
  private readonly values: Record<string, unknown>;

  constructor(
    request: AdmissionRequest,
    policy: ValidatingAdmissionPolicy,
    object: ApiObject,
    param: ApiObject | undefined,
  ) {
    this.policy = policy;
    const isDeletion = request.operation === 'DELETE';
    const old = isDeletion ? object : request.previous;
    const variables: Record<string, unknown> = {};
    this.values = {
      object: isDeletion ? null : asValue(object),
      oldObject: asValue(old),
      request: toCel(undefined, requestOf(request, object)),
      params: asValue(param),
      namespaceObject: asValue(request.namespaceObject),
      variables,
    };
    for (const { name, expression } of policy.spec?.variables ?? []) {
      const { value, problem } = this.evaluate(expression);
      // A variable that fails causes an error only in expressions that use it.
      if (problem === undefined) variables[name] = value;
    }
  }

  failures(): readonly Failure[] {
    const { spec } = this.policy;
    for (const { name, expression } of spec?.matchConditions ?? []) {
      const { value, problem } = this.evaluate(expression);
      if (problem !== undefined) return this.broken(`matchCondition '${name}': ${problem}`);
      if (value !== true) return [];
    }
    return (spec?.validations ?? []).flatMap((validation, expressionIndex) =>
      this.failure(validation).map((failure) => ({ ...failure, expressionIndex })),
    );
  }

  private failure(validation: Validation): readonly Failure[] {
    const { expression, reason } = validation;
    const { value, problem } = this.evaluate(expression);
    if (problem !== undefined) {
      return this.broken(`expression '${expression}' resulted in error: ${problem}`);
    }
    return value === true ? [] : [{ message: this.messageOf(validation), reason }];
  }

  private messageOf({ expression, message = '', messageExpression }: Validation): string {
    if (messageExpression !== undefined) {
      const { value } = this.evaluate(messageExpression);
      const text = typeof value === 'string' ? value.trim() : '';
      if (text !== '' && !text.includes('\n')) return text;
    }
    return message.trim() || `failed expression: ${expression.trim()}`;
  }

  private broken(message: string): readonly Failure[] {
    return this.policy.spec?.failurePolicy === 'Ignore' ? [] : [{ message }];
  }

  evaluate(expression: string): CelResult {
    const program = compiled(expression);
    return typeof program === 'string' ? { problem: program } : program.run(this.values);
  }
}

const asValue = (object: ApiObject | undefined): unknown =>
  object === undefined ? null : toCel(undefined, object as unknown as Json);

/** Returns the fields of an AdmissionRequest, apart from its objects. */
export function requestOf(
  { kind, route, user, operation, isDryRun }: AdmissionRequest,
  object: ApiObject,
): Json {
  const gvk = { group: kind.group, version: kind.version, kind: kind.kind };
  const gvr = { group: kind.group, version: kind.version, resource: kind.plural };
  const { name, groups, uid } = user;
  return {
    kind: gvk,
    resource: gvr,
    subResource: route.subresource,
    requestKind: gvk,
    requestResource: gvr,
    requestSubResource: route.subresource,
    name: object.metadata.name,
    namespace: route.namespace,
    operation,
    userInfo: { username: name, groups, ...(uid === undefined ? {} : { uid }) },
    dryRun: isDryRun,
  };
}

const codes: Readonly<Record<string, number>> = {
  Forbidden: 403,
  Unauthorized: 401,
  RequestEntityTooLarge: 413,
};

function statusOf({ resource, object, context }: AdmissionAttributes, { message, reason }: Denial) {
  const name = object?.metadata.name ?? context.route.name;
  const refusal = forbiddenAction(resource.kind, name, message);
  const details = { ...refusal.details, causes: [{ message }] };
  return { ...refusal, reason, code: codes[reason] ?? 422, details } as typeof refusal;
}
