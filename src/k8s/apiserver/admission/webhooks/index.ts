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
import type { JsonObject } from '../../../../lib/json.ts';
import { plainFailure } from '../../request-context.ts';
import { objectsOf } from '../namespace-contents.ts';
import type { AdmissionAttributes, AdmissionPlugin } from '../plugin.ts';
import { forbid } from '../forbid.ts';
import { meetsConditions, requestOf } from '../validating-admission-policy.ts';
import { type AdmissionResponse, callWebhook } from './client.ts';
import { type Webhook, matchesWebhook } from './matching.ts';

const group = 'admissionregistration.k8s.io';
const mutating = `mutatingwebhookconfigurations.${group}`;
const validating = `validatingwebhookconfigurations.${group}`;

export const mutatingWebhooks: AdmissionPlugin = {
  name: 'MutatingAdmissionWebhook',
  isDynamic: true,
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
  isDynamic: true,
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
    const response = yield* callWebhook(context, hook, admissionRequest(attributes, object));
    if (typeof response !== 'string') {
      context.warnings.push(...(response.warnings ?? []));
      if (response.allowed !== true) throw denial(named, response);
    } else if (hook.failurePolicy !== 'Ignore') {
      throw new StatusError(
        internalError(`failed calling webhook ${named}: failed to call webhook: ${response}`),
      );
    }
  }
}

function admissionRequest(attributes: AdmissionAttributes, object: ApiObject): JsonObject {
  const { operation, previous = null, context } = attributes;
  const objects =
    operation === 'DELETE' ? { object: null, oldObject: object } : { object, oldObject: previous };
  const request = requestOf(attributes, object) as JsonObject;
  return { ...request, uid: String(context.id), ...objects } as unknown as JsonObject;
}

function denial(named: string, { status = {} }: AdmissionResponse): StatusError {
  const { code = 400, reason, message = reason } = status;
  const why = message === undefined ? ' without explanation' : `: ${message}`;
  const failure = plainFailure(
    Math.max(code, 400),
    `admission webhook ${named} denied the request${why}`,
  );
  return new StatusError(reason === undefined ? failure : { ...failure, reason });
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
