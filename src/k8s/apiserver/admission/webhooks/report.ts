/** Reports what a webhook has done, for the narration, "Why?" and the request's diagram. */
import type { WebhookCallReport, WebhookReport } from '../../actor-reports.ts';
import type { AdmissionAttributes } from '../plugin.ts';
import type { AdmissionResponse } from './review.ts';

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

/** @param response a string if the call failed. */
export function reportWebhookCall(
  { context }: AdmissionAttributes,
  { name, failurePolicy }: { readonly name: string; readonly failurePolicy?: string | undefined },
  response: AdmissionResponse | string,
): void {
  const failure = failurePolicy === 'Ignore' ? 'ignored' : 'failed';
  const outcome = typeof response === 'string' ? failure : response.allowed ? 'allowed' : 'refused';
  const report: WebhookCallReport = { type: 'webhook-call', id: context.id, name, outcome };
  context.server.site.report(report);
}
