/**
 * Follows pkg/apis/admissionregistration/v1/defaults.go.
 */
import type {
  MatchResources,
  MutatingWebhook,
  MutatingWebhookConfiguration,
  RuleWithOperations,
  ValidatingWebhook,
  ValidatingWebhookConfiguration,
} from '../types.gen.ts';
import { fillAbsent, mapField, mapItems } from './path-copy.ts';

const values = {
  failurePolicy: 'Fail',
  matchPolicy: 'Equivalent',
  namespaceSelector: {},
  objectSelector: {},
  timeoutSeconds: 10,
};

const rulesDefaults = (rules: readonly RuleWithOperations[]): readonly RuleWithOperations[] =>
  mapItems(rules, (rule) => fillAbsent(rule, { scope: '*' }));

function hookDefaults<T extends MutatingWebhook | ValidatingWebhook>(hook: T): T {
  const next: MutatingWebhook | ValidatingWebhook = fillAbsent<MutatingWebhook | ValidatingWebhook>(
    mapField<MutatingWebhook | ValidatingWebhook, 'rules'>(hook, 'rules', rulesDefaults),
    values,
  );
  return mapField(next, 'clientConfig', (config) =>
    mapField(config, 'service', (service) => fillAbsent(service, { port: 443 })),
  ) as T;
}

export const mutatingDefaults = (
  object: MutatingWebhookConfiguration,
): MutatingWebhookConfiguration =>
  mapField(object, 'webhooks', (hooks) =>
    mapItems(hooks, (hook) => fillAbsent(hookDefaults(hook), { reinvocationPolicy: 'Never' })),
  );

export const validatingDefaults = (
  object: ValidatingWebhookConfiguration,
): ValidatingWebhookConfiguration =>
  mapField(object, 'webhooks', (hooks) => mapItems(hooks, (hook) => hookDefaults(hook)));

const matchValues = { matchPolicy: 'Equivalent', namespaceSelector: {}, objectSelector: {} };

const matchDefaults = (match: MatchResources): MatchResources =>
  mapField(fillAbsent(match, matchValues), 'resourceRules', (rules) =>
    mapItems(rules, (rule) => fillAbsent(rule, { scope: '*' })),
  );

/** The fields with defaults in the spec of a validating or a mutating policy. */
interface PolicySpec {
  readonly failurePolicy?: string;
  readonly matchConstraints?: MatchResources;
}

interface BindingSpec {
  readonly matchResources?: MatchResources;
}

export const policySpecDefaults = (spec: PolicySpec): PolicySpec =>
  mapField(fillAbsent(spec, { failurePolicy: 'Fail' }), 'matchConstraints', matchDefaults);

export const bindingSpecDefaults = (spec: BindingSpec): BindingSpec =>
  mapField(spec, 'matchResources', matchDefaults);
