/** The admission chain, in upstream's order (pkg/kubeapiserver/options/plugins.go). */
import type { ApiObject } from '../../../api/object.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { releaseHas } from '../../../lib/kubernetes/differences.ts';
import { checkEscalation } from '../escalation.ts';
import type { ServerOptions } from '../options.ts';
import type { AdmissionCall } from '../request-report.ts';
import type { Resource } from '../resource.ts';
import { alwaysPullImages } from './always-pull-images.ts';
import {
  certificateApproval,
  certificateSigning,
  certificateSubjectRestriction,
} from './certificates.ts';
import { persistentVolumeClaimResize } from './claim-resize.ts';
import { defaultIngressClass, defaultStorageClass } from './default-class.ts';
import { defaultTolerationSeconds } from './default-toleration-seconds.ts';
import { denyServiceExternalIps } from './deny-service-external-ips.ts';
import { limitRanger } from './limit-ranger.ts';
import { namespaceLifecycle } from './namespace-lifecycle.ts';
import { nodeRestriction } from './node-restriction.ts';
import type { AdmissionAttributes, AdmissionPlugin } from './plugin.ts';
import { podNodeSelector } from './pod-node-selector.ts';
import { podSecurity } from './pod-security/index.ts';
import { priority } from './priority.ts';
import { resourceQuotaPlugin } from './resource-quota.ts';
import { runtimeClass } from './runtime-class.ts';
import { serviceAccount } from './service-account.ts';
import { storageObjectInUseProtection } from './storage-object-in-use-protection.ts';
import { taintNodesByCondition } from './taint-nodes-by-condition.ts';
import { validatingAdmissionPolicy } from './validating-admission-policy.ts';
import { mutatingWebhooks, validatingWebhooks } from './webhooks/index.ts';
import { podTopologyLabels } from './pod-topology-labels.ts';
import { podResizeValidator } from './pod-resize.ts';

export type { AdmissionAttributes, AdmissionPlugin } from './plugin.ts';

/** The default plugins that are simulated, plus some optional ones. */
const plugins: readonly AdmissionPlugin[] = [
  alwaysPullImages,
  namespaceLifecycle,
  limitRanger,
  serviceAccount,
  nodeRestriction,
  taintNodesByCondition,
  podSecurity,
  podNodeSelector,
  priority,
  defaultTolerationSeconds,
  defaultStorageClass,
  storageObjectInUseProtection,
  persistentVolumeClaimResize,
  runtimeClass,
  certificateApproval,
  certificateSigning,
  certificateSubjectRestriction,
  defaultIngressClass,
  denyServiceExternalIps,
  podTopologyLabels,
  podResizeValidator,
  mutatingWebhooks,
  validatingAdmissionPolicy,
  validatingWebhooks,
  // Quota comes last, because it charges for what is admitted.
  resourceQuotaPlugin,
];

/** The plugin that creates missing namespaces (see namespace-provision.ts). */
export const autoProvision = 'NamespaceAutoProvision';

const chains = new WeakMap<ServerOptions, readonly AdmissionPlugin[]>();

/** Returns the plugins that this server's flags enable. */
export function chainOf(options: ServerOptions, release: string): readonly AdmissionPlugin[] {
  let chain = chains.get(options);
  if (chain === undefined) {
    const { disabledPlugins, enabledPlugins } = options;
    chain = plugins.filter(
      ({ name, isOffByDefault: isOff, since }) =>
        (since === undefined || releaseHas(release, since)) &&
        !disabledPlugins.has(name) &&
        (!isOff || enabledPlugins.has(name)),
    );
    chains.set(options, chain);
  }
  return chain;
}

const candidates = new WeakMap<Resource, Map<string, readonly AdmissionPlugin[]>>();

/** Returns the enabled plugins that handle a request, and the dynamic ones, which may. */
function candidatesFor(attributes: AdmissionAttributes): readonly AdmissionPlugin[] {
  const { context, resource, operation, subresource = '' } = attributes;
  const inPath = context.route.subresource;
  const key = subresource + inPath === '' ? operation : `${operation}/${subresource}/${inPath}`;
  let known = candidates.get(resource);
  if (known === undefined) candidates.set(resource, (known = new Map()));
  let chain = known.get(key);
  if (chain === undefined) {
    chain = chainOf(context.server.options, context.server.release).filter(
      (one) => one.isDynamic ?? one.handles(attributes),
    );
    known.set(key, chain);
  }
  return chain;
}

/** Runs the mutating phase, in which each plugin may change or reject the object. */
export function* runAdmission(attributes: AdmissionAttributes): Coroutine<ApiObject> {
  let object = attributes.object as ApiObject;
  for (const plugin of candidatesFor(attributes)) {
    if (plugin.admit === undefined || !plugin.handles(attributes)) continue;
    const call: AdmissionCall = { name: plugin.name, before: object };
    attributes.context.progress?.admission.push(call);
    attributes.context.admissionPlugin = plugin.name;
    call.after = object = yield* plugin.admit(attributes, object);
    attributes.context.admissionPlugin = undefined;
  }
  return object;
}

/** Runs the validating phase, in which each plugin may reject the final object. */
export function* runValidation(attributes: AdmissionAttributes): Coroutine {
  // The escalation check is not a plugin, so it cannot be disabled.
  if (attributes.resource.kind.group === 'rbac.authorization.k8s.io') checkEscalation(attributes);
  for (const plugin of candidatesFor(attributes)) {
    if (plugin.validate === undefined || !plugin.handles(attributes)) continue;
    const call: AdmissionCall = { name: plugin.name };
    attributes.context.progress?.admission.push(call);
    attributes.context.admissionPlugin = plugin.name;
    yield* plugin.validate(attributes);
    attributes.context.admissionPlugin = undefined;
    call.after = true;
  }
}
