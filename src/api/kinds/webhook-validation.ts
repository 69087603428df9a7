/**
 * Validates admission webhooks, and the rules by which webhooks and policies match requests.
 * Follows pkg/apis/admissionregistration/validation/validation.go.
 */
import { at, child, duplicate, invalid, required } from '../field.ts';
import { isDns1035Label, isDnsSubdomain, isPortNumber } from '../names.ts';
import type { MatchResources, MutatingWebhook, RuleWithOperations } from '../types.gen.ts';
import { checkAmong, checkRequired, checkRule, type Errors } from './checks.ts';
import { checkLabelSelector } from './label-selector.ts';

/** Validates a mutating or validating webhook configuration. */
export function webhookErrors({
  webhooks = [],
}: {
  readonly webhooks?: readonly MutatingWebhook[];
}): Errors {
  const errors: Errors = [];
  const names = new Set<string>();
  for (const [index, hook] of webhooks.entries()) {
    const path = at('webhooks', index);
    checkWebhook(errors, hook, path);
    checkReviewVersions(
      errors,
      hook.admissionReviewVersions,
      child(path, 'admissionReviewVersions'),
    );
    if (names.has(hook.name)) errors.push(duplicate(child(path, 'name'), hook.name));
    if (hook.name) names.add(hook.name);
  }
  return errors;
}

function checkWebhook(errors: Errors, hook: MutatingWebhook, path: string): void {
  const { name, sideEffects, timeoutSeconds: seconds = 10 } = hook;
  if (checkRequired(errors, child(path, 'name'), name))
    checkRule(errors, child(path, 'name'), name, isFullyQualified);
  checkRequestRules(errors, hook.rules, child(path, 'rules'));
  checkAmong(errors, child(path, 'failurePolicy'), hook.failurePolicy, ['Fail', 'Ignore']);
  checkMatching(errors, hook, path);
  if (sideEffects === undefined)
    errors.push(required(child(path, 'sideEffects'), 'must specify one of None, NoneOnDryRun'));
  checkAmong(errors, child(path, 'sideEffects'), sideEffects, ['None', 'NoneOnDryRun']);
  if (seconds < 1 || seconds > 30)
    errors.push(
      invalid(
        child(path, 'timeoutSeconds'),
        seconds,
        'the timeout value must be between 1 and 30 seconds',
      ),
    );
  checkAmong(errors, child(path, 'reinvocationPolicy'), hook.reinvocationPolicy, [
    'IfNeeded',
    'Never',
  ]);
  checkClient(errors, hook.clientConfig, child(path, 'clientConfig'));
  hook.matchConditions?.forEach((condition, index) => {
    for (const field of ['expression', 'name'] as const)
      checkRequired(errors, `${path}.matchConditions[${index}].${field}`, condition[field]);
  });
}

function isFullyQualified(name: string): readonly string[] {
  const wrong = isDnsSubdomain(name);
  if (wrong.length > 0 || name.split('.').length >= 3) return wrong;
  return ['should be a domain with at least three segments separated by dots'];
}

function checkClient(
  errors: Errors,
  { url, service }: MutatingWebhook['clientConfig'],
  path: string,
): void {
  if ((url === undefined) === (service === undefined))
    errors.push(required(path, 'exactly one of url or service is required'));
  else if (service) {
    for (const field of ['name', 'namespace'] as const) {
      if (!service[field])
        errors.push(required(`${path}.service.${field}`, `service ${field} is required`));
    }
    for (const detail of isPortNumber(service.port ?? 443))
      errors.push(invalid(`${path}.service.port`, service.port, `port is not valid: ${detail}`));
    if (service.path) checkRule(errors, `${path}.service.path`, service.path, isServicePath);
  } else if (!url?.startsWith('https://')) {
    const scheme = /^\w+(?=:)/.exec(url ?? '')?.[0] ?? '';
    errors.push(
      invalid(
        child(path, 'url'),
        scheme,
        "'https' is the only allowed URL scheme; desired format: https://host[/path]",
      ),
    );
  }
}

function isServicePath(path: string): readonly string[] {
  if (path === '/') return [];
  const segments = path.slice(1).replace(/\/$/, '').split('/');
  return [
    ...(path.startsWith('/') ? [] : ["must start with a '/'"]),
    ...segments.flatMap((segment, i) =>
      segment === ''
        ? [`segment[${i}] may not be empty`]
        : isDnsSubdomain(segment).map((detail) => `segment[${i}]: ${detail}`),
    ),
  ];
}

function checkReviewVersions(errors: Errors, versions: readonly string[] = [], path: string): void {
  for (const [index, version] of versions.entries()) {
    if (versions.indexOf(version) < index)
      errors.push(invalid(at(path, index), version, 'duplicate version'));
    else checkRule(errors, at(path, index), version, isDns1035Label);
  }
  if (versions.length === 0) errors.push(required(path, 'must specify one of v1, v1beta1'));
  else if (!versions.includes('v1') && !versions.includes('v1beta1'))
    errors.push(invalid(path, versions, 'must include at least one of v1, v1beta1'));
}

/** Validates the request matching rules of a webhook, a policy or a policy binding. */
export function checkMatching(errors: Errors, match: MatchResources, path: string): void {
  checkAmong(errors, child(path, 'matchPolicy'), match.matchPolicy, ['Equivalent', 'Exact']);
  checkLabelSelector(errors, match.namespaceSelector, child(path, 'namespaceSelector'));
  checkLabelSelector(errors, match.objectSelector, child(path, 'objectSelector'));
  checkRequestRules(errors, match.resourceRules, child(path, 'resourceRules'));
  checkRequestRules(errors, match.excludeResourceRules, child(path, 'excludeResourceRules'));
}

function checkRequestRules(
  errors: Errors,
  rules: readonly RuleWithOperations[] = [],
  path: string,
): void {
  const operations = ['*', 'CONNECT', 'CREATE', 'DELETE', 'UPDATE'];
  for (const [index, rule] of rules.entries()) {
    for (const list of ['operations', 'apiGroups', 'apiVersions', 'resources'] as const) {
      const where = child(at(path, index), list);
      if (!rule[list]?.length) errors.push(required(where));
      rule[list]?.forEach((value, i) => {
        if (list === 'operations') checkAmong(errors, at(where, i), value, operations);
        else if (list !== 'apiGroups') checkRequired(errors, at(where, i), value);
      });
    }
    checkAmong(errors, child(at(path, index), 'scope'), rule.scope, ['*', 'Cluster', 'Namespaced']);
  }
}
