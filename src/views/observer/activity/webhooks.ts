/** Narrates an admission webhook that changed or refused an object, or could not be called. */
import type { WebhookReport } from '../../../k8s/apiserver/actor-reports.ts';
import { type ActivityDraft, draft } from './draft.ts';

const maxMessageLength = 140;

export function webhookActivity(at: number, report: WebhookReport): ActivityDraft {
  const { name: webhook, outcome, object } = report;
  const { name, generateName } = object.metadata;
  const isLong = report.message.length > maxMessageLength;
  const message = isLong ? `${report.message.slice(0, maxMessageLength)}…` : report.message;
  // Each attempt to create an object gets another generated name.
  const target = generateName ? `${generateName}…` : (name ?? '');
  const facts = { webhook, outcome, message, kind: object.kind, name: target };
  return draft(at, 'webhook', 'webhook-called', { facts, about: Object.values(facts).join() });
}
