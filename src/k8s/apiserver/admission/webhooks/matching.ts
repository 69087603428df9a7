/**
 * Decides which requests a webhook matches. Follows apiserver pkg/admission/plugin/webhook
 * (predicates/rules/rules.go, generic/webhook.go).
 *
 * Simplified (Admission webhooks): A webhook matches only the API versions that it lists:
 * `matchPolicy: Equivalent` has no effect.
 */
import type { ApiObject } from '../../../../api/object.ts';
import { matches, toSelector } from '../../../../api/selectors.ts';
import type {
  MutatingWebhook,
  RuleWithOperations,
  ValidatingWebhook,
} from '../../../../api/types.gen.ts';
import type { AdmissionAttributes } from '../plugin.ts';

export type Webhook = MutatingWebhook | ValidatingWebhook;

/** @param object the new object or, for a deletion, the existing one. */
export function matchesWebhook(
  hook: Webhook,
  attributes: AdmissionAttributes,
  object: ApiObject,
): boolean {
  if (!(hook.rules ?? []).some((rule) => matchesRule(rule, attributes))) return false;
  const { previous } = attributes;
  const isChosen = [object, previous].some(
    (each) =>
      each !== undefined && matches(toSelector(hook.objectSelector ?? {}), each.metadata.labels),
  );
  return isChosen && isInNamespaces(hook, attributes, object);
}

function matchesRule(
  rule: RuleWithOperations,
  { operation, resource, context }: AdmissionAttributes,
): boolean {
  const { kind } = resource;
  const { subresource } = context.route;
  const has = (items: readonly string[] | undefined, wanted: string): boolean =>
    items?.some((item) => item === '*' || item === wanted) === true;
  const isNamespaced = kind.namespaced && context.route.namespace !== '';
  if (rule.scope === 'Namespaced' && !isNamespaced) return false;
  if (rule.scope === 'Cluster' && isNamespaced) return false;
  return (
    has(rule.operations, operation) &&
    has(rule.apiGroups, kind.group) &&
    has(rule.apiVersions, kind.version) &&
    (rule.resources ?? []).some((text) => {
      const [plural, part = ''] = text.split('/');
      const isResource = plural === '*' || plural === kind.plural;
      return isResource && (part === '*' || part === subresource);
    })
  );
}

/** Whether the namespaceSelector matches. A Namespace is matched by its own labels. */
function isInNamespaces(
  { namespaceSelector }: Webhook,
  { resource, context }: AdmissionAttributes,
  object: ApiObject,
): boolean {
  const selector = toSelector(namespaceSelector ?? {});
  if (resource.kind.kind === 'Namespace') return matches(selector, object.metadata.labels);
  if (!resource.kind.namespaced) return true;
  const namespaces = context.server.registry.named('namespaces');
  const entry = namespaces?.cache.get(namespaces.key('', context.route.namespace));
  return matches(selector, entry?.object.metadata.labels);
}
