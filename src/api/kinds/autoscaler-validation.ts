/**
 * Follows pkg/apis/autoscaling/validation/validation.go.
 */
import { at, child, forbidden, invalid, required, since, until } from '../field.ts';
import { nameIsDnsSubdomain, nameIsPathSegment } from '../names.ts';
import { parseQuantity } from '../quantity.ts';
import type {
  HorizontalPodAutoscaler,
  HPAScalingRules,
  MetricSpec,
  MetricTarget,
} from '../types.gen.ts';
import {
  checkAmong,
  checkAtMost,
  checkRule,
  type Errors,
  notPositiveMessage,
  negativeMessage,
} from './checks.ts';
import { goQuantity } from './go-quantity.ts';
import { validateMetadata } from './metadata.ts';

export const validateAutoscaler = validateMetadata<HorizontalPodAutoscaler>(
  { namespaced: true, name: nameIsDnsSubdomain },
  ({ spec }, _previous, subresource) => {
    const errors: Errors = [];
    if (subresource === 'status') return errors;
    const { minReplicas, maxReplicas, scaleTargetRef: target } = spec;
    checkMinReplicas(errors, minReplicas);
    if (maxReplicas < 1)
      errors.push(invalid('spec.maxReplicas', maxReplicas, 'must be greater than 0'));
    if (minReplicas !== undefined && maxReplicas < minReplicas) {
      errors.push(
        invalid('spec.maxReplicas', maxReplicas, 'must be greater than or equal to `minReplicas`'),
      );
    }
    checkReference(errors, target, 'spec.scaleTargetRef');
    checkTargetGroup(errors, target);
    const { metrics = [], behavior } = spec;
    metrics.forEach((metric, index) => checkMetric(errors, metric, at('spec.metrics', index)));
    if (
      minReplicas === 0 &&
      !metrics.some(({ type }) => type === 'Object' || type === 'External')
    ) {
      errors.push(
        forbidden(
          'spec.metrics',
          'must specify at least one Object or External metric to support scaling to zero replicas',
        ),
      );
    }
    if (behavior?.scaleUp) checkScaling(errors, behavior.scaleUp, 'spec.behavior.scaleUp');
    if (behavior?.scaleDown) checkScaling(errors, behavior.scaleDown, 'spec.behavior.scaleDown');
    return errors;
  },
);

function checkMinReplicas(errors: Errors, count = 1): void {
  const below = (least: number) =>
    invalid('spec.minReplicas', count, `must be greater than or equal to ${least}`);
  if (count < 1)
    errors.push(
      until('autoscalerScalesToZero', below(1), count === 0 ? 'minReplicas: 0' : undefined),
    );
  if (count < 0) errors.push(since('autoscalerScalesToZero', below(0)));
}

function checkReference(
  errors: Errors,
  target: { kind: string; name: string },
  path: string,
): void {
  for (const name of ['kind', 'name'] as const) {
    if (!target[name]) errors.push(required(child(path, name)));
    else
      checkRule(errors, child(path, name), target[name], (value) =>
        nameIsPathSegment(value, false),
      );
  }
}

function checkTargetGroup(
  errors: Errors,
  { apiVersion = '', kind }: { apiVersion?: string; kind: string },
): void {
  const reject = (detail: string) =>
    errors.push(
      since('scaleTargetNeedsGroup', invalid('spec.scaleTargetRef.apiVersion', apiVersion, detail)),
    );
  if (apiVersion.split('/').length > 2) reject(`unexpected GroupVersion string: ${apiVersion}`);
  else if (apiVersion.indexOf('/') <= 0 && kind !== 'ReplicationController')
    reject('apiVersion must specify API group');
}

function checkScaling(errors: Errors, rules: HPAScalingRules, path: string): void {
  const { stabilizationWindowSeconds: seconds = 0, selectPolicy, policies = [] } = rules;
  const windowPath = child(path, 'stabilizationWindowSeconds');
  if (seconds < 0)
    errors.push(invalid(windowPath, seconds, 'must be greater than or equal to zero'));
  checkAtMost(errors, windowPath, seconds, 3600);
  checkAmong(errors, child(path, 'selectPolicy'), selectPolicy, ['Disabled', 'Max', 'Min']);
  for (const [index, policy] of policies.entries()) {
    const where = at(child(path, 'policies'), index);
    checkAmong(errors, child(where, 'type'), policy.type, ['Percent', 'Pods']);
    for (const name of ['value', 'periodSeconds'] as const) {
      if (policy[name] <= 0)
        errors.push(invalid(child(where, name), policy[name], notPositiveMessage));
    }
    checkAtMost(errors, child(where, 'periodSeconds'), policy.periodSeconds, 1800);
  }
  if (rules.tolerance !== undefined && parseQuantity(rules.tolerance).nanos < 0n)
    errors.push(invalid(child(path, 'tolerance'), rules.tolerance, negativeMessage));
}

function checkMetric(errors: Errors, metric: MetricSpec, path: string): void {
  const fields = new Map<string, Exclude<keyof MetricSpec, 'type'>>([
    ['Object', 'object'],
    ['External', 'external'],
    ['Pods', 'pods'],
    ['Resource', 'resource'],
    ['ContainerResource', 'containerResource'],
  ]);
  if (!metric.type) errors.push(required(child(path, 'type'), 'must specify a metric source type'));
  checkAmong(errors, child(path, 'type'), metric.type, [...fields.keys()].sort());
  const given = [...fields.values()].filter((name) => metric[name]);
  if (given[0] !== undefined) checkSource(errors, metric, child(path, given[0]));
  const wanted = fields.get(metric.type);
  if (wanted !== undefined && !metric[wanted]) {
    errors.push(
      required(child(path, wanted), 'must populate information for the given metric source'),
    );
  }
  for (const name of given.length > 1 ? given : []) {
    if (name !== wanted)
      errors.push(forbidden(child(path, name), 'must populate the given metric source only'));
  }
}

/** Validates only the first source if a metric has several. */
function checkSource(errors: Errors, metric: MetricSpec, path: string): void {
  const { object, external, pods } = metric;
  const source = object ?? external ?? pods ?? metric.resource ?? metric.containerResource;
  if (source === undefined) return;
  const need = (given: unknown, field: string, detail: string) => {
    if (given === undefined || given === '') errors.push(required(child(path, field), detail));
  };
  if (object) checkReference(errors, object.describedObject, child(path, 'describedObject'));
  if ('metric' in source) need(source.metric.name, 'metric.name', 'must specify a metric name');
  else need(source.name, 'name', 'must specify a resource name');
  if ('container' in source) need(source.container, 'container', 'must specify a container');
  checkTarget(errors, source.target, child(path, 'target'));
  const { value, averageValue: average, averageUtilization: share } = source.target;
  if (object)
    need(value ?? average, 'target.averageValue', 'must set either a target value or averageValue');
  else if (external) {
    need(
      value ?? average,
      'target.averageValue',
      'must set either a target value for metric or a per-pod target',
    );
    if (value && average)
      errors.push(
        forbidden(
          child(path, 'target.value'),
          'may not set both a target value for metric and a per-pod target',
        ),
      );
  } else if (pods)
    need(average, 'target.averageValue', 'must specify a positive target averageValue');
  else {
    need(
      share ?? average,
      'target.averageUtilization',
      'must set either a target raw value or a target utilization',
    );
    if (share !== undefined && average)
      errors.push(
        forbidden(
          child(path, 'target.averageValue'),
          'may not set both a target raw value and a target utilization',
        ),
      );
  }
}

function checkTarget(errors: Errors, target: MetricTarget, path: string): void {
  const { type, averageUtilization: share = 1 } = target;
  if (!type) errors.push(required(child(path, 'type'), 'must specify a metric target type'));
  if (!['Utilization', 'Value', 'AverageValue'].includes(type)) {
    errors.push(
      invalid(child(path, 'type'), type, 'must be either Utilization, Value, or AverageValue'),
    );
  }
  for (const name of ['value', 'averageValue'] as const) {
    const text = target[name];
    if (text && parseQuantity(text).nanos <= 0n)
      errors.push(invalid(child(path, name), goQuantity(text), 'must be positive'));
  }
  if (share < 1)
    errors.push(invalid(child(path, 'averageUtilization'), share, 'must be greater than 0'));
}
