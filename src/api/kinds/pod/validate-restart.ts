/**
 * Validates a container's restart policy and rules. Follows pkg/apis/core/validation/validation.go
 * (validateContainerRestartPolicy).
 */
import {
  at,
  child,
  forbidden,
  notSupported,
  required,
  since,
  tooMany,
  until,
} from '../../field.ts';
import type { Container, ContainerRestartRule } from '../../types.gen.ts';
import { checkAmong, type Errors } from '../checks.ts';

const policies = ['Always', 'Never', 'OnFailure'];
const actions = ['Restart', 'RestartAllContainers'];

export function checkRestartPolicy(
  errors: Errors,
  container: Container,
  path: string,
  isInit: boolean,
): void {
  const { restartPolicy: policy, restartPolicyRules: rules = [] } = container;
  if (policy === undefined && rules.length === 0) return;
  const [policyPath, rulesPath] = [child(path, 'restartPolicy'), child(path, 'restartPolicyRules')];
  if (policy === undefined) {
    errors.push(required(policyPath, 'must specify restartPolicy when restart rules are used'));
  } else if (!isInit || policy !== 'Always') {
    const error = isInit
      ? notSupported(policyPath, policy, ['Always'])
      : forbidden(policyPath, 'may not be set for non-init containers');
    const isKnown = policies.includes(policy);
    errors.push(
      until(
        'ContainerRestartRules',
        error,
        isKnown ? `restartPolicy: ${policy} on this container` : undefined,
      ),
    );
    if (!isKnown)
      errors.push(since('ContainerRestartRules', notSupported(policyPath, policy, policies)));
  } else if (rules.length > 0) {
    const detail =
      'restartPolicyRules are not allowed for init containers with restart policy Always';
    errors.push(
      until('restartAllContainers', forbidden(rulesPath, detail), 'a restart rule on a sidecar'),
    );
  }
  if (rules.length > 20) errors.push(tooMany(rulesPath, rules.length, 20));
  for (const [index, rule] of rules.entries()) checkRestartRule(errors, rule, at(rulesPath, index));
}

function checkRestartRule(
  errors: Errors,
  { action = '', exitCodes }: ContainerRestartRule,
  path: string,
): void {
  if (action !== 'Restart') {
    const actionPath = child(path, 'action');
    const isKnown = actions.includes(action);
    errors.push(
      until(
        'restartAllContainers',
        notSupported(actionPath, action, ['Restart']),
        isKnown ? action : undefined,
      ),
    );
    if (!isKnown)
      errors.push(since('restartAllContainers', notSupported(actionPath, action, actions)));
  }
  if (exitCodes === undefined) {
    errors.push(required(child(path, 'exitCodes'), 'must be specified'));
    return;
  }
  const { operator = '', values = [] } = exitCodes;
  checkAmong(errors, child(path, 'exitCodes.operator'), operator, ['In', 'NotIn']);
  if (values.length > 255)
    errors.push(tooMany(child(path, 'exitCodes.values'), values.length, 255));
}
