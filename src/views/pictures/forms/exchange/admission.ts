/** The verdicts of admission plugins and webhooks on a request. */
import type { ApiReport } from '../../../../k8s/apiserver/active-request.ts';
import type { Ms } from '../../../../kernel/index.ts';
import { text } from '../../../../lib/picture/items.ts';
import { say as common } from '../../../../lib/picture/words/all-forms.ts';
import { say } from '../../../../lib/picture/words/exchange.ts';
import type { FormContext } from '../../form.ts';
import { shorten } from '../../object-items.ts';
import { apiServer, caption, type Message, type Party, value } from './messages.ts';
import { fieldsSet } from './wording.ts';

/** No request takes longer. A restarted API server uses the same ids again. */
export const longestMs = 60_000;

export const admission: Party = {
  id: 'admission',
  role: 'helper',
  lines: [text('title', say('admission'))],
};

/** A dry run is sent to see the changes. Of a refused request, only the first plugin's are named. */
export function mutations({ progress, isDryRun, status }: ApiReport): Message[] {
  if (!isDryRun && status < 400) return [];
  const changes = (progress?.admission ?? []).flatMap(({ name, before, after }) => {
    const set = before && typeof after === 'object' ? fieldsSet(before, after) : [];
    return set.length === 0 ? [] : { name, set: set.slice(0, 2).join(', ') };
  });
  const more = !isDryRun && changes.length > 1 && caption(common('more', changes.length - 1));
  return changes.slice(0, isDryRun ? undefined : 1).map(({ name, set }, index) => ({
    from: admission,
    to: apiServer,
    label: [caption(name), caption(say('adds')), value(set, 'accent'), more],
    isReply: true,
    isDetail: index > 0,
  }));
}

export function webhookCalls(
  request: unknown,
  at: Ms,
  { fields, observer }: FormContext,
): Message[] {
  if (!fields.has('admission')) return [];
  return observer.messageLog.webhookCalls
    .filter((call) => call.id === request && Math.abs(at - call.at) < longestMs)
    .map(({ name, outcome }) => {
      const lines = [text('title', say('webhook')), caption(shorten(name, 20))];
      const to: Party = { id: `webhook/${name}`, role: 'helper', lines };
      const isLost = outcome === 'failed' || outcome === 'ignored';
      const tone = outcome === 'allowed' ? 'ready' : 'failed';
      const label = [
        caption(say('asks')),
        caption(say(isLost ? 'noAnswer' : outcome === 'allowed' ? 'allowed' : 'denied'), tone),
        outcome === 'ignored' && caption(say('ignored'), 'accent'),
      ];
      return { from: apiServer, to, label, tone, isLost };
    });
}

export function refusal({ refusedBy, type }: ApiReport, context: FormContext): Message[] {
  if (!context.fields.has('admission') || !refusedBy || refusedBy.endsWith('Webhook')) return [];
  const isNamed = !context.hidesCauses || type === 'api-report';
  const label = [isNamed && caption(refusedBy), caption(say('denied'), 'failed')];
  return [{ from: admission, to: apiServer, label, tone: 'failed', isReply: true }];
}
