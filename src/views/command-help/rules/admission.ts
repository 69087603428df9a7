/** Objects that a ResourceQuota, a LimitRange or Pod Security refuses, or whose webhook fails. */
import { quantityMillis } from '../../../api/quantity.ts';
import type { LimitRange, ResourceQuota } from '../../../api/types.gen.ts';
import { policyOf } from '../../../k8s/apiserver/admission/pod-security/policy.ts';
import { flagOf } from '../arguments.ts';
import { type CommandFinding, errorOf, type Invocation } from '../invocation.ts';
import { findObject, objectsOf, type Scope } from '../kubectl-scope.ts';

/** @param scope has the namespace of the refused object, which its manifest may set. */
export function checkAdmission(invocation: Invocation, scope: Scope): CommandFinding | undefined {
  return (
    checkQuota(invocation, scope) ??
    checkLimitRange(invocation, scope) ??
    checkPodSecurity(invocation, scope) ??
    checkWebhook(invocation, scope)
  );
}

function describeCommand(
  invocation: Invocation,
  { namespace, context }: Scope,
  target: string,
): string {
  return `kubectl describe ${target} -n ${namespace}${flagOf(invocation, 'context') ? ` --context ${context}` : ''}`;
}

function checkQuota(invocation: Invocation, scope: Scope): CommandFinding | undefined {
  const [quota = '', detail = ''] =
    errorOf(invocation, /(?:exceeded|failed) quota: ([\w.-]+)(.*)/) ?? [];
  const { spec, status } = findObject<ResourceQuota>(scope, 'ResourceQuota', quota) ?? {};
  const limits = spec?.hard ?? {};
  const next = describeCommand(invocation, scope, `quota ${quota}`);
  const resources = Object.keys(limits).filter((name) => detail.includes(` ${name} for`));
  if (resources.length > 0)
    return { problem: { is: 'quotaNeedsResources', quota, resources }, next };
  for (const pair of /requested: (\S+),/.exec(detail)?.[1]?.split(',') ?? []) {
    const [resource = '', wanted = '0'] = pair.split('=');
    const [hard, used = '0'] = [limits[resource], status?.used?.[resource]];
    if (hard !== undefined && quantityMillis(used) + quantityMillis(wanted) > quantityMillis(hard))
      return { problem: { is: 'quotaExceeded', quota, resource, wanted, used, hard }, next };
  }
  return undefined;
}

function checkLimitRange(invocation: Invocation, scope: Scope): CommandFinding | undefined {
  const [side, resource = '', kind = '', bound = '', found = ''] =
    errorOf(invocation, /(min|max)imum (\S+) usage per (\w+) is (\S+), but \w+ is (\w+)/) ?? [];
  if (side !== 'min' && side !== 'max') return undefined;
  const range = objectsOf<LimitRange>(scope, 'LimitRange').find(({ spec }) =>
    spec?.limits?.some((each) => each.type === kind && each[side]?.[resource] === bound),
  );
  return (
    range && {
      problem: { is: 'outsideLimitRange', isMaximum: side === 'max', resource, kind, bound, found },
      next: describeCommand(invocation, scope, `limitrange ${range.metadata.name}`),
    }
  );
}

function checkWebhook(invocation: Invocation, scope: Scope): CommandFinding | undefined {
  const [webhook, service = '', namespace = ''] =
    errorOf(invocation, /failed calling webhook "([\w.-]+)".*"https:\/\/([\w-]+)\.([\w-]+)\.svc/) ??
    [];
  const there = { ...scope, namespace };
  if (webhook === undefined || !findObject(there, 'Service', service)) return undefined;
  return {
    problem: { is: 'webhookCallFails', webhook, service },
    next: describeCommand(invocation, there, `service ${service}`),
  };
}

function checkPodSecurity(invocation: Invocation, scope: Scope): CommandFinding | undefined {
  const { namespace } = scope;
  const { level } = policyOf(findObject(scope, 'Namespace', namespace)?.metadata.labels).enforce;
  return errorOf(invocation, /violates PodSecurity "(\w+)/)?.[0] === level
    ? { problem: { is: 'podSecurity', namespace, level } }
    : undefined;
}
