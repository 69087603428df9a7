/**
 * MutatingAdmissionWebhook and ValidatingAdmissionWebhook, which call users' servers before an
 * object is stored. Follows apiserver pkg/admission/plugin/webhook (mutating/dispatcher.go,
 * validating/dispatcher.go).
 *
 * Simplified (Admission webhooks): Validating webhooks are called one after another, not in
 * parallel. Ignored failures are not logged.
 */
import type { ApiObject } from '../../../../api/object.ts';
import { goQuote } from '../../../../lib/go/text.ts';
import { StatusError, badRequest, internalError } from '../../../../api/status.ts';
import type { ValidatingWebhookConfiguration } from '../../../../api/types.gen.ts';
import type { Coroutine } from '../../../../kernel/index.ts';
import { objectsOf } from '../namespace-contents.ts';
import type { AdmissionAttributes, AdmissionPlugin } from '../plugin.ts';
import { forbid } from '../forbid.ts';
import { meetsConditions } from '../validating-admission-policy.ts';
import { callWebhook } from './client.ts';
import { type Webhook, matchesWebhook } from './matching.ts';

const group = 'admissionregistration.k8s.io';
const mutating = `mutatingwebhookconfigurations.${group}`;
const validating = `validatingwebhookconfigurations.${group}`;

export const mutatingWebhooks: AdmissionPlugin = {
  name: 'MutatingAdmissionWebhook',
  handles: (attributes) => hasWebhooks(attributes, mutating),
  *admit(attributes, object) {
    yield* callAll(attributes, mutating, object);
    return object;
  },
  // Mutating webhooks are also called for deletions, although there is nothing to mutate.
  *validate(attributes) {
    if (attributes.operation !== 'DELETE') return;
    const object = existing(attributes);
    if (object !== undefined) yield* callAll(attributes, mutating, object);
  },
};

export const validatingWebhooks: AdmissionPlugin = {
  name: 'ValidatingAdmissionWebhook',
  handles: (attributes) => hasWebhooks(attributes, validating),
  *validate(attributes) {
    const object = attributes.object ?? existing(attributes);
    if (object !== undefined) yield* callAll(attributes, validating, object);
  },
};

/** Webhooks never apply to their own API group, so that users cannot lock themselves out. */
const hasWebhooks = (
  { context, resource: { kind } }: AdmissionAttributes,
  resource: string,
): boolean =>
  kind.group !== group && (context.server.registry.named(resource)?.cache.size ?? 0) > 0;

function existing({ context, resource }: AdmissionAttributes): ApiObject | undefined {
  const { namespace, name } = context.route;
  return resource.cache.get(resource.key(namespace, name))?.object;
}

function* callAll(attributes: AdmissionAttributes, resource: string, object: ApiObject): Coroutine {
  const { context, options } = attributes;
  const hooks = objectsOf<ValidatingWebhookConfiguration>(context.server, resource).flatMap(
    ({ webhooks = [] }) => webhooks as readonly Webhook[],
  );
  for (const hook of hooks) {
    if (!matchesWebhook(hook, attributes, object) || !shouldCall(hook, attributes, object))
      continue;
    const named = goQuote(hook.name);
    if (options?.isDryRun === true && !['None', 'NoneOnDryRun'].includes(hook.sideEffects)) {
      throw new StatusError(badRequest(`admission webhook ${named} does not support dry run`));
    }
    const problem = yield* callWebhook(context, hook);
    if (hook.failurePolicy === 'Ignore') continue;
    throw new StatusError(
      internalError(`failed calling webhook ${named}: failed to call webhook: ${problem}`),
    );
  }
}

/**
 * Whether a webhook's match conditions hold. If one fails to evaluate, its failurePolicy decides.
 */
function shouldCall(hook: Webhook, attributes: AdmissionAttributes, object: ApiObject): boolean {
  if ((hook.matchConditions?.length ?? 0) === 0) return true;
  const outcome = meetsConditions(hook, attributes, object);
  if (typeof outcome === 'boolean') return outcome;
  if (hook.failurePolicy === 'Ignore') return false;
  return forbid({ ...attributes, object }, outcome);
}
