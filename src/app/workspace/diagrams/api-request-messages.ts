import type { ApiRequestData, ApiRequestView, Grant, RuleField } from '../../../worker/protocol.ts';
import { chosenRequest } from '../../locales/earlier.ts';
import { messages } from './messages.ts';
import { messages as english } from '../../locales/en/diagram-api-request.ts';
import { translated } from '../../locales/i18n.svelte.ts';

export const apiRequestMessages = translated(
  english,
  import.meta.glob('../../locales/*/diagram-api-request.ts', { eager: true }),
);

export const actionText = ({ action: { verb, resource, name } }: ApiRequestView): string =>
  `${verb} ${resource} ${name}`.trim();

/** Formats a rule's values as a manifest has them. The core API group is the empty string. */
export const valuesText = ({ values }: RuleField): string =>
  values.map((value) => value || '""').join(', ');

/** Returns the word beside the heading of the admission stage. */
export function admissionVerdict({
  admission,
  authorization,
  action,
  isReview,
}: ApiRequestView): string {
  const words = apiRequestMessages.current;
  if (admission !== undefined) return admission.refusedBy ? words.refused : words.admitted;
  if (isReview || authorization?.isAllowed !== true) return words.notReached;
  return /^(get|list|watch)$/.test(action.verb) ? words.readsSkip : words.noAdmission;
}

export function describeApiRequest(data: ApiRequestData, now: number, option?: string): string[] {
  const words = apiRequestMessages.current;
  const request = chosenRequest(data, option);
  const { at, program, action, authentication, authorization, admission, result } = request;
  const { method, caller, actsAs, groups } = authentication;
  const verdict = authorization && (authorization.isAllowed ? words.allowed : words.denied);
  const where = action.namespace && words.inNamespace(action.namespace);
  return [
    `${program}: ${actionText(request)} ${where} (${messages.current.ago((now - at) / 1000)})`,
    `${words.stages.authentication} (${words.methods[method]}): ${caller || words.rejected}`,
    actsAs && `${words.actsAs} ${actsAs}`,
    groups.length > 0 && `${words.groups}: ${groups.join(', ')}`,
    `${words.stages.authorization}: ${verdict ?? words.notReached}`,
    authorization && words.decision(authorization),
    ...(authorization?.grants.flatMap(describeGrant) ?? []),
    authorization?.moreGrants && words.moreGrants(authorization.moreGrants),
    `${words.stages.admission}: ${admissionVerdict(request)}`,
    ...(admission?.changes.map(
      ({ plugin, paths }) => `${plugin} ${words.changed} ${paths.join(', ')}`,
    ) ?? []),
    admission?.refusedBy && `${admission.refusedBy}: ${words.refused}`,
    admission?.passed && words.passed(admission),
    ...(admission?.warnings ?? []),
    request.isReview
      ? words.review(authorization?.isAllowed === true)
      : [result.status, words.effects[result.effect], result.message].filter(Boolean).join(': '),
  ].filter((line): line is string => typeof line === 'string' && line !== '');
}

function describeGrant(grant: Grant): string[] {
  const words = apiRequestMessages.current;
  const { subject, binding, role, rules, otherNamespace, isRoleMissing, moreRules } = grant;
  const chain = [subject, binding, role].map(({ kind, name }) => `${kind} ${name}`).join(' → ');
  const fieldText = (field: RuleField): string =>
    `${field.name}: ${valuesText(field)}${field.matches ? '' : ` (${words.noMatch})`}`;
  return [
    isRoleMissing ? `${chain} (${words.missing})` : chain,
    otherNamespace && `${binding.kind} ${binding.name} ${words.onlyIn(otherNamespace)}`,
    ...rules.map((fields) => fields.map(fieldText).join('; ')),
    moreRules > 0 ? words.moreRules(moreRules) : '',
  ];
}
