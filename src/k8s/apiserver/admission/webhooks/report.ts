/** Reports what a webhook has done, for the narration, "Why?" and the request's diagram. */
import type { WebhookReport } from '../../actor-reports.ts';
import type { AdmissionAttributes } from '../plugin.ts';

export function reportWebhook(
  { context, options }: AdmissionAttributes,
  facts: Omit<WebhookReport, 'type' | 'id'>,
): void {
  const { name, outcome } = facts;
  const call = context.progress?.admission.at(-1);
  if (call !== undefined && outcome !== 'ignored')
    call.webhooks = outcome === 'changed' ? [...new Set(call.webhooks).add(name)] : [name];
  if (options?.isDryRun !== true)
    context.server.site.report({ type: 'webhook', id: context.id, ...facts });
}
